# title = Trace of a lab
title = Trace einer Praktikumsaufgabe

# drop = Drop the trace of your Raft lab here, or choose the file. It is read in this browser and never leaves your computer.
drop = Zieh den Trace deiner Raft-Implementierung hierher oder wähle die Datei aus. Sie wird in diesem Browser gelesen und verlässt deinen Computer nicht.

# reading = Reading the trace…
reading = Der Trace wird gelesen …

# unreadable = This trace cannot be read.
unreadable = Dieser Trace lässt sich nicht lesen.

# not-loaded = The part of the app that reads traces could not be loaded. Check your connection and open the file again.
not-loaded = Der Teil der App, der Traces liest, ließ sich nicht laden. Prüfe deine Verbindung und öffne die Datei erneut.

# name-field = To name the field and return here, run `glassraft diagnose --field … --open FILE`.
name-field = Um das Feld zu benennen und hierher zurückzukehren, führe `glassraft diagnose --field … --open FILE` aus.

# test = Test
test = Test

# numbered-test = Test { $number }
numbered-test = Test { $number }

# faulty-test = { $test } (mistake found)
faulty-test = { $test } (Fehler gefunden)

# first-departure = First departure from Figure 2
first-departure = Erste Abweichung von Abbildung 2

# first-violation = First violated property
first-violation = Erste verletzte Eigenschaft

# no-violation = The trace shows no violation of a safety property in this test.
no-violation = Der Trace zeigt in diesem Test keine Verletzung einer Sicherheitseigenschaft.

# clean = No departure from Figure 2 was found in this test.
clean = In diesem Test wurde keine Abweichung von Abbildung 2 gefunden.

# later = Later departures
later = Spätere Abweichungen

# limits = What was checked
limits = Was geprüft wurde

# at-line = Line { $line }
at-line = Zeile { $line }

# see-change = See what this mistake can lead to
see-change = Sieh dir an, wozu dieser Fehler führen kann

# line = Line
line = Zeile

# applied = applied entry, with its term
applied = angewendeter Eintrag mit seinem Term

# not-applied = not known to be applied
not-applied = nicht erkennbar angewendet

# named = last entry in the request
named = letzter Eintrag der Anfrage

# unknown = not revealed by the trace
unknown = im Trace nicht erkennbar

# accepted = accepted
accepted = angenommen

# saves = saves its state
saves = speichert seinen Zustand

# applies = applies an entry
applies = wendet einen Eintrag an
