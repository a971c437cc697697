-- Whether an ingredient has ever held stock or been counted. NULL for those from before level 18.
ALTER TABLE ingredients ADD COLUMN was_stocked boolean;
