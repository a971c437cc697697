import styles from "./file-field.module.css";

interface FileFieldProps {
  label: string;
  /** The value of the input's `accept` attribute. */
  accept: string;
  disabled?: boolean;
  onFile(file: File): void;
}

export function FileField({ label, accept, disabled, onFile }: FileFieldProps) {
  return (
    <label className={styles.file}>
      {label}
      <input
        type="file"
        accept={accept}
        disabled={disabled}
        onChange={(event) => {
          const input = event.currentTarget;
          const file = input.files?.[0];
          if (file !== undefined) onFile(file);
          input.value = ""; // Lets the user choose the same file again after correcting it.
        }}
      />
    </label>
  );
}
