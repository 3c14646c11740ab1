import { useEffect, useMemo, useState } from 'preact/hooks'
import { isListed } from '#shared/classroom/seats.ts'
import { hasPersonalLink, identityRankOf } from '#shared/classroom/tokens.ts'
import { suggestMerges } from '#shared/lesson/term/gradebook/match.ts'
import type { RosterEntry } from '#shared/wire/work.ts'
import { AddressNotice } from '../../../components/class/address-notice.tsx'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { Button, Notice } from '../../../components/index.ts'
import { startPollingOrigins } from '../../../link/api/origins.ts'
import { mergeStudents, removeStudents, setListClosed } from '../../../link/api/work.ts'
import { language } from '#language'
import { texts } from '#text/students'
import type { GradesTabProps } from '../../grades/tab.ts'
import { ClassListDialog } from './class-list-dialog.tsx'
import { useListImport } from '../../../components/roster/column-picker.tsx'
import { ConfirmDialog, MergeDialog } from '../../../components/roster/confirm-dialog.tsx'
import { LinkButtons, PersonalLinkDialog, PrintedLinks } from './personal-links.tsx'
import type { LinkRow } from './personal-links.tsx'
import { describeOrigin, nameWithKey } from '../../../components/roster/student-name.tsx'
import { countMixedRoster } from '../../../model/grading/roster-count.ts'
import { SuggestionTable } from '../../../components/roster/suggestion-table.tsx'
import './students.css'

interface Merge {
  from: RosterEntry
  into: RosterEntry
}

type OpenDialog =
  | { is: 'list' }
  | { is: 'link'; student: RosterEntry }
  | { is: 'merge'; merges: readonly Merge[] }
  | { is: 'remove'; students: readonly RosterEntry[] }

/** Confirms and makes merges. For one pair of the same kind, the instructor chooses which record stays. */
function MergeStudentsDialog({
  access,
  work,
  refresh,
  proposed,
  onClose,
}: GradesTabProps & { proposed: readonly Merge[]; onClose: () => void }) {
  const [merges, setMerges] = useState(proposed)
  const canSwap = merges.length === 1 && merges.every(({ from, into }) => identityRankOf(from) === identityRankOf(into))
  // Newest first, because a student may claim an older record that is itself merged into another.
  const request = () =>
    mergeStudents(
      access,
      merges.toReversed().map(({ from, into }) => ({ from: from.id, into: into.id })),
    )
  return (
    <MergeDialog {...{ work, merges, request, refresh, onClose }}>
      {canSwap && (
        <div>
          <Button onClick={() => setMerges(merges.map(({ from, into }) => ({ from: into, into: from })))}>
            {texts.merge.swap}
          </Button>
        </div>
      )}
    </MergeDialog>
  )
}

/** The Students tab: the class list, personal links, and confirming, merging and removing students. */
export function StudentsTab(props: GradesTabProps) {
  const { access, work, refresh } = props
  const { students } = work
  const [dialog, setDialog] = useState<OpenDialog | null>(null)
  const [tickedIds, setTickedIds] = useState<readonly string[]>([])
  const [printedRows, setPrintedRows] = useState<readonly LinkRow[] | null>(null)
  const [errorText, setErrorText] = useState<string | null>(null)
  const list = useListImport()
  const suggestions = useMemo(() => suggestMerges(students, new Set(work.pieces.map(({ student }) => student))), [work])
  useEffect(startPollingOrigins, [])
  useFileDrop(file => {
    setDialog({ is: 'list' })
    void list.readFile(file)
  })

  const verified = students.filter(isListed)
  const mixed = countMixedRoster(students)
  // In joining order.
  const ticked = students.filter(({ id }) => tickedIds.includes(id))
  const [older, newer] = ticked
  const countPieces = (group: readonly RosterEntry[]): number =>
    work.pieces.filter(({ student }) => group.some(({ id }) => id === student)).length
  const toggle = (id: string): void =>
    setTickedIds(tickedIds.includes(id) ? tickedIds.filter(other => other !== id) : [...tickedIds, id])
  // The class list may have been added after a flood of typed names, and is not part of it.
  const tickLater = (): void => {
    const later = students.slice(students.findIndex(student => student === older))
    setTickedIds(later.filter(student => !isListed(student) || ticked.includes(student)).map(({ id }) => id))
  }
  const close = (): void => {
    if (dialog?.is === 'list') list.readText('')
    if (dialog?.is === 'merge') setTickedIds([])
    setDialog(null)
  }
  const closeList = async (isClosed: boolean): Promise<void> => {
    const response = await setListClosed(access, isClosed)
    setErrorText(response.ok ? null : response.reason)
    await refresh()
  }
  return (
    <>
      {printedRows !== null && <PrintedLinks title={work.title} rows={printedRows} />}
      <div class="grades-plain students-tab">
        <h2>{mixed === null ? texts.title({ count: students.length }) : texts.titleWithUnverified(mixed)}</h2>
        <p>{verified.length === 0 ? texts.noList : texts.hasList}</p>
        <div class="list-line">
          {students.some(hasPersonalLink) && <LinkButtons {...props} onPrint={setPrintedRows} onError={setErrorText} />}
          <Button
            kind={verified.length === 0 ? 'primary' : 'plain'}
            icon="plus"
            opensDialog
            onClick={() => setDialog({ is: 'list' })}
          >
            {verified.length === 0 ? texts.list.add : texts.list.addMore}
          </Button>
          <label class="list-check">
            <input type="checkbox" checked={work.isListClosed} onChange={() => void closeList(!work.isListClosed)} />
            {texts.closeList}
          </label>
        </div>
        {verified.length > 0 && <AddressNotice use="later" />}
        {errorText !== null && <Notice kind="error">{errorText}</Notice>}
        <SuggestionTable
          suggestions={suggestions}
          people={verified}
          idOf={({ id }) => id}
          labelOf={({ name, listKey }) => nameWithKey(name, listKey)}
          holderOf={person => person}
          onConfirm={pairings =>
            setDialog({ is: 'merge', merges: pairings.map(({ student, person }) => ({ from: student, into: person })) })
          }
        />
        <ul class="grades-students">
          {students
            .toSorted((a, b) => a.name.localeCompare(b.name, language, { numeric: true }))
            .map(student => (
              <li key={student.id}>
                <label>
                  <input type="checkbox" checked={ticked.includes(student)} onChange={() => toggle(student.id)} />{' '}
                  <b>
                    <bdi>{student.name}</bdi>
                  </b>
                  {isListed(student) && student.listKey !== student.name && <small> {student.listKey}</small>}
                </label>
                <small>
                  {describeOrigin(student)} · {texts.pieces({ count: countPieces([student]) })}
                </small>
                <Button
                  label={texts.links.of({ name: student.name })}
                  opensDialog
                  onClick={() => setDialog({ is: 'link', student })}
                >
                  {texts.links.open}
                </Button>
              </li>
            ))}
        </ul>
        {older !== undefined && (
          <p class="grades-students-chosen">
            {newer !== undefined && ticked.length === 2 && (
              <Button
                onClick={() => {
                  const keepsNewer = identityRankOf(newer) > identityRankOf(older)
                  const merge = keepsNewer ? { from: older, into: newer } : { from: newer, into: older }
                  setDialog({ is: 'merge', merges: [merge] })
                }}
              >
                {texts.merge.button}
              </Button>
            )}
            <Button opensDialog onClick={() => setDialog({ is: 'remove', students: ticked })}>
              {texts.remove.button({ count: ticked.length })}
            </Button>
            <Button onClick={tickLater}>{texts.remove.tickLater}</Button>
          </p>
        )}
        {dialog?.is === 'list' && <ClassListDialog {...props} list={list} onClose={close} />}
        {dialog?.is === 'link' && <PersonalLinkDialog {...props} student={dialog.student} onClose={close} />}
        {dialog?.is === 'merge' && <MergeStudentsDialog {...props} proposed={dialog.merges} onClose={close} />}
        {dialog?.is === 'remove' && (
          <ConfirmDialog
            title={texts.remove.button({ count: dialog.students.length })}
            confirmLabel={texts.remove.yes}
            kind="halt"
            request={() =>
              removeStudents(
                access,
                dialog.students.map(({ id }) => id),
              )
            }
            refresh={refresh}
            onClose={close}
          >
            <p>{dialog.students.map(({ name }) => name).join(', ')}</p>
            <p>{texts.remove.effect({ pieces: countPieces(dialog.students) })}</p>
          </ConfirmDialog>
        )}
      </div>
    </>
  )
}
