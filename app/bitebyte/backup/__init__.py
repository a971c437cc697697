"""Copies of a bar that outlive all its machines.

restoration    a new cluster from a backup and the log that followed it, up to a point in time
verification   a backup is verified once it was restored and matches the original
creation       the whole state, as of one place in the log
log_archive    every confirmed entry, some seconds after it was confirmed
lineages       the histories in a store; `survey` reads them, with their gaps
retention      deletes what `schedule` finds too old
store          encrypted objects, on top of `objects`: a folder, or S3-compatible storage
formats        what is written there; `docs/operating/backup.md` says how to read it by hand
cipher         encrypts with one key, which `locked_key` protects with the password
key_process    works with the password in a process of its own
"""
