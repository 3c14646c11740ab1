import { useEffect, useState } from 'preact/hooks'
import type { SimMs } from '#shared/sim/model/types.ts'
import { Button } from '../../../components/index.ts'
import type { Beside } from '../../../model/what-if/fork-view.ts'
import { inSlices } from '../../../model/what-if/in-slices.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { compareMetrics, namesOf } from '../../../model/replay/side-by-side.ts'
import type { MetricComparison } from '../../../model/replay/side-by-side.ts'
import { texts as all } from '../../../texts/replay.ts'
import { FirstViolations } from './branch.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.compare

export interface ComparedProps {
  round: Round
  branch: Beside
  onSeek: (ms: SimMs) => void
  onParting: () => void
  onClose: () => void
}

/** Compares two clusters: where they diverge, their metrics and their violations. */
export function Compared({ round, branch, onSeek, onParting, onClose }: ComparedProps) {
  const names = namesOf(round, branch.round)
  const parts = branch.firstDifference
  const { decision } = branch
  return (
    <section class="compared" aria-label={texts.both(...names)}>
      <h2>{texts.both(...names)}</h2>
      <div class="branch-keys">
        <Button icon="left" onClick={onClose}>
          {all.whatIf.close}
        </Button>
      </div>
      <p>
        {parts === null ? (
          all.fork.never
        ) : (
          <button type="button" class="branch-part" title={all.fork.firstKey} onClick={onParting}>
            {all.fork.first(formatClock(parts.atMs))}
          </button>
        )}
      </p>
      {decision !== null && (
        <p>
          <button type="button" class="branch-part" onClick={() => onSeek(decision.atMs)}>
            {texts.decision(decision.node, formatClock(decision.atMs), decision.did)}
          </button>
        </p>
      )}
      <MetricsTable round={round} other={branch.round} names={names} />
      <FirstViolations round={round} name={names[0]} onSeek={onSeek} />
      <FirstViolations round={branch.round} name={names[1]} onSeek={onSeek} />
    </section>
  )
}

/** Shows both rounds' metrics once they are computed. */
function MetricsTable({ round, other, names }: { round: Round; other: Round; names: readonly [string, string] }) {
  const [rows, setRows] = useState<readonly MetricComparison[] | null>(null)
  useEffect(() => {
    const counting = new AbortController()
    setRows(null)
    inSlices(compareMetrics(round, other), counting.signal, () => undefined)
      .then(setRows)
      .catch((error: unknown) => {
        if (!counting.signal.aborted) throw error
      })
    return () => counting.abort()
  }, [round, other])
  if (rows === null)
    return (
      <p class="quiet" role="status">
        {texts.counting}
      </p>
    )
  return (
    <table class="compared-figures">
      <thead>
        <tr>
          <td />
          {names.map(name => (
            <th scope="col" key={name}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ key, label, values }) => (
          <tr key={key}>
            <th scope="row">{label}</th>
            {values.map((value, at) => (
              <td key={at}>{value ?? <span class="quiet">{texts.nothing}</span>}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
