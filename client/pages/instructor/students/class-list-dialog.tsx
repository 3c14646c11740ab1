import { useMemo } from 'preact/hooks'
import { isListed } from '#shared/classroom/seats.ts'
import { sanitizeText } from '#shared/classroom/sanitize-text.ts'
import { matchByKey } from '#shared/lesson/term/gradebook/match.ts'
import { normalizeKey } from '#shared/lesson/term/gradebook/roster.ts'
import { Notice } from '../../../components/index.ts'
import { addToClassList } from '../../../link/api/work.ts'
import { texts as all } from '#text/students'
import { ColumnPicker, ListFilePicker } from '../../../components/roster/column-picker.tsx'
import type { ListImport } from '../../../components/roster/column-picker.tsx'
import { ConfirmDialog } from '../../../components/roster/confirm-dialog.tsx'
import type { RosterDialogProps } from '../../../components/roster/confirm-dialog.tsx'

const texts = all.list

/** Reads a pasted or chosen list, shows what adding it would change, and adds its people to the class list. */
export function ClassListDialog({ access, work, refresh, list, onClose }: RosterDialogProps & { list: ListImport }) {
  const { roster } = list
  const entries = useMemo(() => {
    const people = roster?.people ?? []
    const matches = matchByKey(work.students, people)
    const byKey = new Map(work.students.map(student => [normalizeKey(student.listKey ?? ''), student]))
    return people.map(person => {
      // A student keeps their key, even if this export has another key column than the last one.
      const known = byKey.get(normalizeKey(person.key)) ?? matches.get(person)
      return { key: known?.listKey ?? person.key, name: person.name, known }
    })
  }, [roster, work.students])
  const newCount = entries.filter(({ known }) => known === undefined).length
  const renames = entries.flatMap(({ name, known }) =>
    known === undefined || known.name === sanitizeText(name) ? [] : [`${known.name} → ${name}`],
  )
  // A listed student whose key is not in this list, but whose name is, is probably about to be added again.
  const knownStudents = new Set(entries.map(({ known }) => known))
  const otherNames = new Set(
    work.students.filter(student => isListed(student) && !knownStudents.has(student)).map(({ name }) => name),
  )
  const repeats = entries.filter(({ name, known }) => known === undefined && otherNames.has(name))
  return (
    <ConfirmDialog
      title={texts.add}
      confirmLabel={newCount === 0 && roster !== null ? texts.update : texts.confirm({ count: newCount })}
      disabledReason={roster === null ? texts.paste : null}
      request={() =>
        addToClassList(
          access,
          entries.map(({ key, name }) => ({ key, name })),
        )
      }
      refresh={refresh}
      onClose={onClose}
    >
      <label class="list-paste">
        <span>{texts.paste}</span>
        <textarea
          class="field"
          rows={3}
          autofocus
          spellcheck={false}
          onInput={event => list.readText(event.currentTarget.value)}
        />
      </label>
      <div class="list-line">
        <ListFilePicker list={list} label={texts.file} />
        <small>{texts.stored}</small>
      </div>
      <ColumnPicker list={list} />
      {newCount < entries.length && <p>{texts.known({ count: entries.length - newCount })}</p>}
      {renames.length > 0 && <Notice kind="info">{texts.renames({ pairs: renames.join('; ') })}</Notice>}
      {repeats.length > 0 && (
        <Notice kind="info">{texts.repeats({ names: repeats.map(({ name }) => name).join('; ') })}</Notice>
      )}
    </ConfirmDialog>
  )
}
