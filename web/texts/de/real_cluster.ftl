# title = Members
title = Mitglieder

# first-line = etcdctl endpoint status -w table
first-line = etcdctl endpoint status -w table

# leads = { $node } has been leader for { $time }, in term { $term }.
leads = { $node } ist seit { $time } Leader, in Term { $term }.

# leads-longer = { $node } has been leader for at least { $time }, in term { $term }.
leads-longer = { $node } ist seit mindestens { $time } Leader, in Term { $term }.

# other-leads = The leader of term { $term } is a member that is not being polled.
other-leads = Der Leader von Term { $term } ist ein Mitglied, das nicht abgefragt wird.

# no-leader = None of the responding members knows of a leader.
no-leader = Keines der antwortenden Mitglieder kennt einen Leader.

# nobody-answers = No member is responding: { $error }.
nobody-answers = Kein Mitglied antwortet: { $error }.

# silent-leader = { $node } is reported to be the leader, but has not responded for { $time }.
silent-leader = { $node } gilt als Leader, antwortet aber seit { $time } nicht.

# no-space = The NOSPACE alarm is active, so the cluster is rejecting new data.
no-space = Der Alarm NOSPACE ist aktiv, daher lehnt der Cluster neue Daten ab.

# corrupt = The CORRUPT alarm is active, because the members' data is inconsistent.
corrupt = Der Alarm CORRUPT ist aktiv, weil die Daten der Mitglieder inkonsistent sind.

# is-silent = { $node } has not responded for { $time }.
is-silent = { $node } antwortet seit { $time } nicht.

# lags = { $node } is { GROUPED($count) } entries behind.
lags = { $node } liegt { GROUPED($count) } Einträge zurück.

# is-full = { $node }'s database is using { $percent }% of its quota.
is-full = Die Datenbank von { $node } belegt { $percent } % ihrer Quota.

# entries-behind = entries behind
entries-behind = Einträge zurück

# of-quota = of its quota
of-quota = der Quota

# to-sync = to sync its log
to-sync = für Log-Sync

# to-answer = to respond
to-answer = Antwortzeit

# name = Name
name = Name

# role = Role
role = Rolle

# term = Term
term = Term

# committed = Committed
committed = Committet

# applied = Applied
applied = Angewendet

# behind = Behind
behind = Rückstand

# revision = Revision
revision = Revision

# size = Database
size = Datenbank

# in-use = …in use
in-use = … genutzt

# quota = Quota
quota = Quota

# answer = Response time
answer = Antwortzeit

# sync = Log sync
sync = Log-Sync

# commit = Database commit
commit = Datenbank-Commit

# peer = Peer round trip
peer = Peer-Roundtrip

# version = Version
version = Version

# percent = { $percent }%
percent = { $percent } %

# at-most = ≤ { $time }
at-most = ≤ { $time }

# very-long = very long
very-long = sehr lang

# note = “Behind” counts the entries that a responding member has committed but this member has not yet applied. Times marked ≤ are 99th percentiles over the last minute, taken from the member's metrics.
note = „Rückstand“ zählt die Einträge, die ein antwortendes Mitglied committet, dieses Mitglied aber noch nicht angewendet hat. Zeiten mit ≤ sind 99. Perzentile der letzten Minute und stammen aus den Metriken des Mitglieds.

# error = { $node }: { $error }
error = { $node }: { $error }

# keys-error = Could not list the keys on { $node }: { $error }
keys-error = Die Schlüssel auf { $node } ließen sich nicht auflisten: { $error }

# not-asked-note = Members marked “not polled” are known only from the cluster's member list. To see their status, add their addresses to the endpoints.
not-asked-note = Als „ungeprüft“ markierte Mitglieder sind nur aus der Mitgliederliste des Clusters bekannt. Um ihren Status zu sehen, füge ihre Adressen zu den Endpunkten hinzu.

# hidden-value = hidden
hidden-value = verborgen

# silent = no reply
silent = stumm

# not-asked = not polled
not-asked = ungeprüft

# milliseconds = { $count } ms
milliseconds = { $count } ms

# seconds = { $count } s
seconds = { $count } s

# minutes = { $count } min
minutes = { $count } min

# hours = { $count } h
hours = { $count } h

# former-leader = None of the responding members knows of a leader that is still in office.
former-leader = Keines der antwortenden Mitglieder kennt einen Leader, der noch im Amt ist.

# only-learners = Only learners are reporting, and they cannot tell whether there is still a leader.
only-learners = Nur Learner melden sich, und sie können nicht erkennen, ob es noch einen Leader gibt.

# mixed = These members belong to { $count } different clusters.
mixed = Diese Mitglieder gehören zu { $count } verschiedenen Clustern.

# cluster = Cluster
cluster = Cluster

# mixed-note = Each cluster has its own terms, log and keys. To see the keys, attach to one cluster at a time.
mixed-note = Jeder Cluster hat eigene Terms, ein eigenes Log und eigene Schlüssel. Um die Schlüssel zu sehen, verbinde dich mit jeweils nur einem Cluster.

# refuses = { $node } is responding, but refuses to report its status.
refuses = { $node } antwortet, verweigert aber die Auskunft über seinen Status.

# no-status = no status
no-status = kein Status

# is-overdue = { $node } is slow to respond, so its status may be out of date.
is-overdue = Die Antwort von { $node } steht noch aus, daher kann der Status veraltet sein.
