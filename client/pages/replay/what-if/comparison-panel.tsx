import { useEffect, useState } from 'preact/hooks'
import type { SimMs } from '#shared/sim/model/types.ts'
import { Button } from '../../../components/index.ts'
import type { RoundComparison } from '../../../model/what-if/round-comparison.ts'
import { runInSlices } from '../../../model/what-if/run-in-slices.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { compareMetrics, distinctClusterNames } from '../../../model/replay/side-by-side.ts'
import type { MetricComparison } from '../../../model/replay/side-by-side.ts'
import { texts as all } from '#text/replay'
import { RootCauses } from './branch.tsx'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.compare

export interface ComparisonPanelProps {
  round: ReplayRound
  branch: RoundComparison
  onSeek: (ms: SimMs) => void
  onGoToDivergence: () => void
  onClose: () => void
}

/** Compares two clusters: where they diverge, their metrics and their violations. */
export function ComparisonPanel({ round, branch, onSeek, onGoToDivergence, onClose }: ComparisonPanelProps) {
  const names = distinctClusterNames(round, branch.round)
  const title = texts.both({ own: names[0], other: names[1] })
  const divergence = branch.firstDifference
  const { decision } = branch
  return (
    <section class="compared" aria-label={title}>
      <h2>{title}</h2>
      <div class="branch-keys">
        <Button icon="left" onClick={onClose}>
          {all.whatIf.close}
        </Button>
      </div>
      <p>
        {divergence === null ? (
          all.fork.never
        ) : (
          <button type="button" class="branch-part" title={all.fork.firstKey} onClick={onGoToDivergence}>
            {all.fork.first({ clock: formatClock(divergence.atMs) })}
          </button>
        )}
      </p>
      {decision !== null && (
        <p>
          <button type="button" class="branch-part" onClick={() => onSeek(decision.atMs)}>
            {texts.decision({ node: decision.node, clock: formatClock(decision.atMs), did: decision.actionLabel })}
          </button>
        </p>
      )}
      <MetricsTable round={round} other={branch.round} names={names} />
      <RootCauses round={round} name={names[0]} onSeek={onSeek} />
      <RootCauses round={branch.round} name={names[1]} onSeek={onSeek} />
    </section>
  )
}

/** Shows both rounds' metrics once they are computed. */
function MetricsTable({
  round,
  other,
  names,
}: {
  round: ReplayRound
  other: ReplayRound
  names: readonly [string, string]
}) {
  const [rows, setRows] = useState<readonly MetricComparison[] | null>(null)
  useEffect(() => {
    const controller = new AbortController()
    setRows(null)
    runInSlices(compareMetrics(round, other), controller.signal, () => undefined)
      .then(setRows)
      .catch((error: unknown) => {
        if (!controller.signal.aborted) throw error
      })
    return () => controller.abort()
  }, [round, other])
  if (rows === null)
    return (
      <p class="quiet" role="status">
        {texts.counting}
      </p>
    )
  return (
    <table class="compared-metrics">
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
            {values.map((value, index) => (
              <td key={index}>{value ?? <span class="quiet">{texts.nothing}</span>}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
