import { Icon } from './icon.tsx'
import type { IconName } from './icon.tsx'

export interface FilePickProps {
  words: string
  /** Classes of the button. */
  kind: string
  icon?: IconName
  /** Kinds of files that the dialogue offers first, e.g. `.json`. */
  accept?: string
  /** Whether several may be chosen. */
  multiple?: boolean
  onFile: (file: File, ...more: File[]) => void
}

/** A button that opens the file dialogue. */
export function FilePick({ words, kind, icon, accept, multiple = false, onFile }: FilePickProps) {
  return (
    <label class={`${kind} file-pick`}>
      {icon !== undefined && <Icon name={icon} />}
      <span>{words}</span>
      <input
        type="file"
        class="sr-only"
        accept={accept}
        multiple={multiple}
        onChange={event => {
          const [file, ...more] = Array.from(event.currentTarget.files ?? [])
          // Choosing the same file twice is a choice too.
          event.currentTarget.value = ''
          if (file !== undefined) onFile(file, ...more)
        }}
      />
    </label>
  )
}
