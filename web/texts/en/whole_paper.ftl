# Membership changes, snapshots and read-only queries in the paper's Raft.

## Labels in the views.

outside = non-member
votes-for = Votes for { $node }:
counts-entry = { $node }, entry { $index }:
configuration-entry = configuration
snapshot-of-term = snapshot · term { $term }
saved = snapshot, log not yet shortened
saved-hint = A snapshot up to index { $index } is saved, but the log has not been shortened yet.
snapshot-reply = InstallSnapshot reply

## What a sentence calls a configuration entry.

joint-entry = the joint configuration
new-entry = the new configuration

## Menus and forms.

menu-snapshot = Take a snapshot
menu-crash = Crash in next snapshot
menu-add = Add as a member
menu-remove = Remove as a member
menu-members = Change the members…
read-mode-hint = whether reads go through the log, or the leader answers them without it

## What the user has done.

first-members = The initial configuration consists of { $members }.
reconfigure = { $node } is asked to change the members to { $members }.
add = { $node } is asked to add { $member } to the members.
remove = { $node } is asked to remove { $member } from the members.
snapshot = { $node } is asked to take a snapshot.
will-crash = { $node } will crash between the two disk writes of its next snapshot.
set-timeout = { $node } is given a new election timeout.
set-heartbeat = Leaders are given a new heartbeat interval.
set-snapshots = From now on, a node takes a snapshot whenever lastApplied has advanced by { $count }.
set-no-snapshots = From now on, a node takes a snapshot only when it is told to.
set-read-index = From now on, the leader answers reads without the log.
set-read-log = From now on, reads go through the log.

## What a node does.

uses = { $node } now uses the configuration of { $new }.
uses-joint = { $node } now needs both a majority of { $old } and a majority of { $new }.
switches = { $node } appends the configuration { $members } and uses it at once.
completes = The joint configuration is committed, so { $node } appends the new configuration { $members }.
resigns = { $node } steps down because the new configuration, which leaves it out, is committed.
stores-uncounted = { $node } has stored the entries up to index { $index }, but does not count itself because it is no longer a member.
interrupted = { $node } saves a snapshot up to index { $index }, but crashes before it can shorten its log.
starts = { $node } starts from its snapshot up to index { $index }.
recovers = { $node } starts from its snapshot up to index { $index }, and only now shortens its log.
ignores = { $node } ignores the snapshot because it has already committed the entries up to index { $index }.
keeps = { $node } has the snapshot's last entry, { $index } from *term { $term }*, so it discards its log only up to there.
contradicts-snapshot = { $node } rejects the AppendEntries because it contradicts the snapshot's last entry.
title-query = { $node } receives a query
awaits-commit = { $node } cannot answer the query until it has committed an entry from its own term.
awaits-majority = { $node } cannot answer the query until a majority has confirmed it as the leader.
answers-query = { $node } answers the query, because it has committed in its own term and a majority has confirmed it as the leader.
