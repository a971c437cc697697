"""Copies of a bar that outlive all its machines.

restoring      a new cluster from a backup and the log that followed it, up to a moment
verification   a backup counts when it was restored and is what it was
creation       the whole state, as of one place in the log
log_archive    every confirmed entry, some seconds after it was confirmed
retention      what may go, and who of the members has the turn
store          where they lie: a folder, or storage that speaks S3
formats        what is written there; `docs/operating/backup.md` says how to read it without this
program key_process    works with the password, which takes a second
cipher         sealed with one key, which a password opens
"""
