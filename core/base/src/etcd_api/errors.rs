//! etcd's errors, with their gRPC codes and exact texts
//! (`api/v3rpc/rpctypes/error.go`).

use std::fmt;

/// The gRPC status codes that etcd uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Code {
    /// The client or the member has canceled the call.
    Canceled = 1,
    /// The error has no code of its own.
    Unknown = 2,
    /// The request itself is invalid.
    InvalidArgument = 3,
    /// The deadline passed before the response.
    DeadlineExceeded = 4,
    /// The requested object does not exist.
    NotFound = 5,
    /// The user lacks the permission.
    PermissionDenied = 7,
    /// A quota or a size limit is reached.
    ResourceExhausted = 8,
    /// The state of the cluster does not allow the request.
    FailedPrecondition = 9,
    /// The revision is compacted or in the future.
    OutOfRange = 11,
    /// The member cannot answer now; a retry may succeed.
    Unavailable = 14,
    /// Data is lost for good.
    DataLoss = 15,
    /// The client has no valid token.
    Unauthenticated = 16,
}

impl Code {
    /// The name as gRPC's Go library prints it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Canceled => "Canceled",
            Self::Unknown => "Unknown",
            Self::InvalidArgument => "InvalidArgument",
            Self::DeadlineExceeded => "DeadlineExceeded",
            Self::NotFound => "NotFound",
            Self::PermissionDenied => "PermissionDenied",
            Self::ResourceExhausted => "ResourceExhausted",
            Self::FailedPrecondition => "FailedPrecondition",
            Self::OutOfRange => "OutOfRange",
            Self::Unavailable => "Unavailable",
            Self::DataLoss => "DataLoss",
            Self::Unauthenticated => "Unauthenticated",
        }
    }
}

/// Defines [`Error`] from a table of codes and texts.
macro_rules! errors {
    ($($(#[doc = $doc:literal])+ $error:ident = $code:ident, $text:literal;)+) => {
        /// Why a request failed, or why its outcome is unknown. Traces print the names.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Error {
            $($(#[doc = $doc])+ $error,)+
            /// The message exceeds the client's limit and was not sent.
            MessageTooLarge {
                /// The size of the message in bytes.
                bytes: usize,
                /// The client's limit in bytes.
                limit: usize,
            },
        }

        impl Error {
            /// All errors that a member may return.
            pub const ALL: &'static [Self] = &[$(Self::$error),+];

            /// The gRPC status code.
            #[must_use]
            pub fn code(&self) -> Code {
                match self {
                    $(Self::$error => Code::$code,)+
                    Self::MessageTooLarge { .. } => Code::ResourceExhausted,
                }
            }

            /// The text of the status, as in the JSON gateway's `message`.
            #[must_use]
            pub fn message(&self) -> String {
                let text = match self {
                    $(Self::$error => $text,)+
                    Self::MessageTooLarge { bytes, limit } => {
                        return format!(
                            "trying to send message larger than max ({bytes} vs. {limit})"
                        );
                    }
                };
                text.to_owned()
            }
        }
    };
}

errors! {
    /// The request names no key.
    EmptyKey = InvalidArgument, "etcdserver: key is not provided";
    /// `ignore_value` or `ignore_lease` for a missing key, or an empty operation in a transaction.
    KeyNotFound = InvalidArgument, "etcdserver: key not found";
    /// A value together with `ignore_value`.
    ValueProvided = InvalidArgument, "etcdserver: value is provided";
    /// A lease together with `ignore_lease`.
    LeaseProvided = InvalidArgument, "etcdserver: lease is provided";
    /// A transaction has more than 128 operations.
    TooManyOps = InvalidArgument, "etcdserver: too many operations in txn request";
    /// A transaction changes a key twice.
    DuplicateKey = InvalidArgument, "etcdserver: duplicate key given in txn request";
    /// The sort order or target is unknown.
    InvalidSortOption = InvalidArgument, "etcdserver: invalid sort option";
    /// The revision is below the compacted one.
    Compacted = OutOfRange, "etcdserver: mvcc: required revision has been compacted";
    /// The revision is in the future.
    FutureRevision = OutOfRange, "etcdserver: mvcc: required revision is a future revision";
    /// The store's quota is used up.
    NoSpace = ResourceExhausted, "etcdserver: mvcc: database space exceeded";
    /// The lease does not exist.
    LeaseNotFound = NotFound, "etcdserver: requested lease not found";
    /// The lease exists already.
    LeaseExists = FailedPrecondition, "etcdserver: lease already exists";
    /// The time to live is too long.
    LeaseTtlTooLarge = OutOfRange, "etcdserver: too large lease TTL";
    /// The watcher was canceled.
    WatchCanceled = Canceled, "etcdserver: watch canceled";
    /// The encoded request is above [`super::MAX_REQUEST_BYTES`].
    RequestTooLarge = InvalidArgument, "etcdserver: request is too large";
    /// The member has too many pending requests.
    TooManyRequests = ResourceExhausted, "etcdserver: too many requests";
    /// The request was not applied in time.
    Timeout = Unavailable, "etcdserver: request timed out";
    /// The request was not applied in time, and the leader has changed since.
    TimeoutDueToLeaderFail = Unavailable,
        "etcdserver: request timed out, possibly due to previous leader failure";
    /// The leader changed while the member waited for its read index.
    LeaderChanged = Unavailable, "etcdserver: leader changed";
    /// The member knows no leader.
    NoLeader = Unavailable, "etcdserver: no leader";
    /// Only the leader can do this.
    NotLeader = FailedPrecondition, "etcdserver: not leader";
    /// The target of a leadership transfer is not a voter.
    BadLeaderTransferee = FailedPrecondition, "etcdserver: bad leader transferee";
    /// A member with this identifier exists, or was removed.
    MemberExists = FailedPrecondition, "etcdserver: member ID already exist";
    /// Another member has one of the peer URLs.
    PeerUrlExists = FailedPrecondition, "etcdserver: Peer URLs already exists";
    /// The change would leave the cluster without a quorum of started members. etcd sends it without a gRPC code.
    NotEnoughStarted = Unknown,
        "etcdserver: re-configuration failed due to not enough started members";
    /// A peer URL is not that of a node.
    BadMemberUrls = InvalidArgument, "etcdserver: given member URLs are invalid";
    /// No member has this identifier.
    MemberNotFound = NotFound, "etcdserver: member not found";
    /// Only a learner can be promoted.
    MemberNotLearner = FailedPrecondition, "etcdserver: can only promote a learner member";
    /// The learner is too far behind the leader.
    LearnerNotReady = FailedPrecondition,
        "etcdserver: can only promote a learner member which is in sync with leader";
    /// The cluster has the most learners allowed.
    TooManyLearners = FailedPrecondition, "etcdserver: too many learner members in cluster";
    /// Too few members are connected for a safe membership change.
    Unhealthy = Unavailable, "etcdserver: unhealthy cluster";
    /// A learner does not serve this request.
    NotSupportedForLearner = FailedPrecondition, "etcdserver: rpc not supported for learner";
    /// The cluster has members of a version without this feature.
    NotCapable = FailedPrecondition, "etcdserver: not capable";
    /// The member is stopping.
    Stopped = Unavailable, "etcdserver: server stopped";
    /// The request was not applied in time, and a connection between members was lost.
    TimeoutDueToConnectionLost = Unavailable,
        "etcdserver: request timed out, possibly due to connection lost";
    /// The member did not apply the read index in time.
    TimeoutWaitAppliedIndex = Unavailable,
        "etcdserver: request timed out, waiting for the applied index took too long";
    /// The stores of the members differ.
    Corrupt = DataLoss, "etcdserver: corrupt cluster";
    /// The user `root` does not exist.
    RootUserNotExist = FailedPrecondition, "etcdserver: root user does not exist";
    /// The user `root` lacks the role `root`.
    RootRoleNotExist = FailedPrecondition, "etcdserver: root user does not have root role";
    /// The user exists already.
    UserAlreadyExists = FailedPrecondition, "etcdserver: user name already exists";
    /// The user has no name.
    UserEmpty = InvalidArgument, "etcdserver: user name is empty";
    /// The user does not exist.
    UserNotFound = FailedPrecondition, "etcdserver: user name not found";
    /// The role exists already.
    RoleAlreadyExists = FailedPrecondition, "etcdserver: role name already exists";
    /// The role does not exist.
    RoleNotFound = FailedPrecondition, "etcdserver: role name not found";
    /// The role has no name.
    RoleEmpty = InvalidArgument, "etcdserver: role name is empty";
    /// The user or the password is wrong.
    AuthFailed = InvalidArgument, "etcdserver: authentication failed, invalid user ID or password";
    /// The user lacks the permission.
    PermissionDenied = PermissionDenied, "etcdserver: permission denied";
    /// The user does not have the role.
    RoleNotGranted = FailedPrecondition, "etcdserver: role is not granted to the user";
    /// The role does not have the permission.
    PermissionNotGranted = FailedPrecondition, "etcdserver: permission is not granted to the role";
    /// Auth is disabled.
    AuthNotEnabled = FailedPrecondition, "etcdserver: authentication is not enabled";
    /// The token is invalid or has expired.
    InvalidAuthToken = Unauthenticated, "etcdserver: invalid auth token";
    /// The change would remove the root user or its role.
    InvalidAuthManagement = InvalidArgument, "etcdserver: invalid auth management";
    /// Users or roles have changed since the request was proposed.
    AuthOldRevision = InvalidArgument, "etcdserver: revision of auth store is old";
    /// A role is granted no permission.
    PermissionNotGiven = InvalidArgument, "etcdserver: permission not given";
    /// The user has no password. etcd returns no gRPC code (`auth/store.go`).
    NoPasswordUser = Unknown,
        "auth: authentication failed, password was given for no password user";
    /// The election has no leader (`client/v3/concurrency/election.go`).
    ElectionNoLeader = Unknown, "election: no leader";
    /// The client does not lead the election (`client/v3/concurrency/election.go`).
    ElectionNotLeader = Unknown, "election: not leader";
    /// The raft crate refused the proposal.
    ProposalDropped = Unknown, "raft proposal dropped";
    /// The member found no leader to propose the request to in time. The client cannot tell this from its own timeout.
    NotProposed = DeadlineExceeded, "context deadline exceeded";
    /// The client has timed out. The request may still be applied.
    DeadlineExceeded = DeadlineExceeded, "context deadline exceeded";
    /// The client has given up the request. It may still be applied.
    Canceled = Canceled, "context canceled";
    /// The connection to the member was lost. The request may still be applied.
    ConnectionClosed = Unavailable, "transport is closing";
}

impl Error {
    /// Whether the request may be applied in spite of the error, now or later. Linearizability
    /// checks treat its outcome as unknown.
    #[must_use]
    pub fn outcome_unknown(&self) -> bool {
        matches!(
            self,
            Self::Timeout
                | Self::TimeoutDueToLeaderFail
                | Self::TimeoutDueToConnectionLost
                | Self::DeadlineExceeded
                | Self::Canceled
                | Self::ConnectionClosed
        )
    }

    /// Whether a write may have been applied despite this error, as happens in etcd to the write that exceeds the quota.
    #[must_use]
    pub fn may_follow_write(&self) -> bool {
        *self == Self::NoSpace
    }

    /// Whether etcd's client knows the text. It prints such errors without the gRPC code.
    fn is_rpctypes_error(&self) -> bool {
        !matches!(
            self,
            Self::ProposalDropped
                | Self::ConnectionClosed
                | Self::NoPasswordUser
                | Self::ElectionNoLeader
                | Self::ElectionNotLeader
                | Self::MessageTooLarge { .. }
        )
    }
}

/// The text as `etcdctl` prints it after `Error: `.
impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_rpctypes_error() {
            return f.write_str(&self.message());
        }
        let code = self.code().name();
        write!(f, "rpc error: code = {code} desc = {}", self.message())
    }
}

impl std::error::Error for Error {}
