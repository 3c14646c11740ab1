import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { parseSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { EarlierVersion, EarlierVersionWithContent, Submission } from '#shared/wire/work.ts'
import type { ClassAccess } from '../../api/http.ts'
import { fetchEarlierVersion, fetchHistory } from '../../api/work.ts'
import type { PieceAddress } from '../../api/work.ts'
import { texts } from '#text/sheet'
import { DialogButton } from '../dialog.tsx'
import { formatDateTime } from '../homework/exercise-text.ts'
import { useLoaded } from '../hooks/use-loaded.ts'
import { Notice } from '../notice.tsx'
import { InstructorText } from '../slides/instructor-text.tsx'
import { FilledSheet } from './views.tsx'

interface EarlierVersionsProps {
  access: ClassAccess
  piece: PieceAddress
  /** If given, each version says whether it was on time. */
  dueAtMs?: number | undefined
  /** Renders a homework round from its submission and `EarlierVersion.ordinal`. Not needed for a worksheet. */
  renderRound?: (submission: Submission, ordinal: number) => ComponentChildren
}

/** A button that opens the versions of a worksheet or homework round that later submissions replaced. */
export function EarlierVersionsButton(props: EarlierVersionsProps) {
  return (
    <div>
      <DialogButton name="earlier-versions" title={texts.history.title}>
        <EarlierVersions {...props} />
      </DialogButton>
    </div>
  )
}

function describeVersion({ atMs, submission, grade }: EarlierVersion, dueAtMs: number | undefined): string {
  const t = texts.history
  const status = submission === null ? t.draft : dueAtMs === undefined ? null : atMs <= dueAtMs ? t.onTime : t.late
  const level = grade === null ? null : texts.grade.levels[grade.level]
  return [formatDateTime(atMs), status, level].filter(part => part !== null).join(' · ')
}

function EarlierVersions({ access, piece, dueAtMs, renderRound }: EarlierVersionsProps) {
  const history = useLoaded(() => fetchHistory(access, piece), [])
  const [chosen, setChosen] = useState<number | null>(null)
  const versions = history?.ok === true ? history.value : []
  const ordinal = chosen ?? versions[0]?.ordinal
  const loaded = useLoaded(
    () => (ordinal === undefined ? undefined : fetchEarlierVersion(access, piece, ordinal)),
    [ordinal],
  )
  if (history === null) return null
  if (!history.ok) return <Notice kind="error">{history.reason}</Notice>
  if (versions.length === 0) return <p>{texts.history.none}</p>
  return (
    <>
      <label>
        <b>{texts.history.which}</b>{' '}
        <select class="field" value={ordinal} onChange={event => setChosen(Number(event.currentTarget.value))}>
          {versions.map(version => (
            <option key={version.ordinal} value={version.ordinal}>
              {describeVersion(version, dueAtMs)}
            </option>
          ))}
        </select>
      </label>
      {loaded?.ok === false && <Notice kind="error">{loaded.reason}</Notice>}
      {loaded?.ok === true && <VersionContent version={loaded.value} renderRound={renderRound} />}
    </>
  )
}

function VersionContent({
  version: { content, submission, grade, ordinal },
  renderRound,
}: {
  version: EarlierVersionWithContent
  renderRound: EarlierVersionsProps['renderRound']
}) {
  if (typeof content === 'string' && submission !== null) return <>{renderRound?.(submission, ordinal)}</>
  const parsed = parseSheetWork(content)
  return (
    <>
      {grade !== null && grade.line !== '' && (
        <q dir="auto">
          <InstructorText text={grade.line} />
        </q>
      )}
      {parsed.ok ? <FilledSheet work={parsed.work} /> : <Notice kind="error">{parsed.error}</Notice>}
    </>
  )
}
