import { Icon } from './icon.tsx'
import type { IconName } from './icon.tsx'

export interface FilePickerProps {
  label: string
  /** CSS classes of the button. */
  kind: string
  icon?: IconName
  /** File types that the dialog suggests, such as `.json`. */
  accept?: string
  multiple?: boolean
  onFile: (file: File, ...more: File[]) => void
}

/** A button that opens the file dialog. */
export function FilePicker({ label, kind: className, icon, accept, multiple = false, onFile }: FilePickerProps) {
  return (
    <label class={`${className} file-pick`}>
      {icon !== undefined && <Icon name={icon} />}
      <span>{label}</span>
      <input
        type="file"
        class="sr-only"
        accept={accept}
        multiple={multiple}
        onChange={event => {
          const [file, ...more] = Array.from(event.currentTarget.files ?? [])
          // Reset the input, so that choosing the same file again fires another change event.
          event.currentTarget.value = ''
          if (file !== undefined) onFile(file, ...more)
        }}
      />
    </label>
  )
}
