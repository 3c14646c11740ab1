import { useState, useMemo } from 'preact/hooks'
import { isListed } from '#shared/classroom/seats.ts'
import { hasPersonalLink } from '#shared/classroom/tokens.ts'
import { texts } from '#text/students'
import { sanitizeText } from '#shared/classroom/sanitize-text.ts'
import { matchByKey } from '#shared/lesson/term/gradebook/match.ts'
import { normalizeKey } from '#shared/lesson/term/gradebook/roster.ts'
import { AddressNotice } from '../../../components/class/address-notice.tsx'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { Button, Notice } from '../../../components/index.ts'
import { useListImport, ColumnPicker, ListFilePicker } from '../../../components/roster/column-picker.tsx'
import type { ClassWorkProps } from '../../../api/work.ts'
import { addToClassList } from '../../../api/work.ts'
import type { ListImport } from '../../../components/roster/column-picker.tsx'
import { ConfirmDialog } from '../../../components/roster/confirm-dialog.tsx'
import type { RosterDialogProps } from '../../../components/roster/confirm-dialog.tsx'
import { LinkButtons } from './personal-links.tsx'

/** Adds people to the class list, and hands out their personal links. */
export function ClassListControls(props: ClassWorkProps) {
  const { work } = props
  const [isAdding, setAdding] = useState(false)
  const [errorText, setErrorText] = useState<string | null>(null)
  const list = useListImport()
  useFileDrop(file => {
    setAdding(true)
    void list.readFile(file)
  })
  const hasList = work.students.some(isListed)
  const stopAdding = (): void => {
    list.readText('')
    setAdding(false)
  }
  return (
    <>
      <p>{hasList ? texts.hasList : texts.noList}</p>
      <div class="list-line">
        {work.students.some(student => hasPersonalLink(student) || student.browserCount !== undefined) && (
          <LinkButtons {...props} onError={setErrorText} />
        )}
        <Button kind={hasList ? 'plain' : 'primary'} icon="plus" opensDialog onClick={() => setAdding(true)}>
          {hasList ? texts.list.addMore : texts.list.add}
        </Button>
      </div>
      {hasList && <AddressNotice use="personal" />}
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      {isAdding && <ClassListDialog {...props} list={list} onClose={stopAdding} />}
    </>
  )
}

/** Reads a pasted or chosen list, shows what adding it would change, and adds its people to the class list. */
function ClassListDialog({ access, work, refresh, list, onClose }: RosterDialogProps & { list: ListImport }) {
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
      title={texts.list.add}
      confirmLabel={newCount === 0 && roster !== null ? texts.list.update : texts.list.confirm({ count: newCount })}
      disabledReason={roster === null ? texts.list.paste : null}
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
        <span>{texts.list.paste}</span>
        <textarea
          class="field"
          rows={3}
          autofocus
          spellcheck={false}
          onInput={event => list.readText(event.currentTarget.value)}
        />
      </label>
      <div class="list-line">
        <ListFilePicker list={list} label={texts.list.file} />
        <small>{texts.list.stored}</small>
      </div>
      <ColumnPicker list={list} />
      {newCount < entries.length && <p>{texts.list.known({ count: entries.length - newCount })}</p>}
      {renames.length > 0 && <Notice kind="info">{texts.list.renames({ pairs: renames.join('; ') })}</Notice>}
      {repeats.length > 0 && (
        <Notice kind="info">{texts.list.repeats({ names: repeats.map(({ name }) => name).join('; ') })}</Notice>
      )}
    </ConfirmDialog>
  )
}
