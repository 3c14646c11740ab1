import { useMemo } from 'preact/hooks'
import { formatServedCounts, formatVerdict } from '#shared/describe/results.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { percentServed } from '#shared/sim/model/availability.ts'
import { texts } from '#text/replay-results'
import { texts as resultText } from '#text/results'
import { Counterfactual } from '../../components/class/counterfactual.tsx'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { Dialog, InvariantStatus, StatePanel } from '../../components/index.ts'
import { formatInvariantStatus, formatMetric } from '../../model/cluster/format-metric.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { explainResult, measureInSteps, recordedInvariants } from '../../model/replay/results.ts'
import type { InvariantRow } from '../../model/replay/results.ts'
import { MissionMetrics } from '../../screens/debrief/mission-metrics.tsx'
import '../../screens/style/mission-metrics.css'
import './results-dialog.css'

/** Shows a cluster's result, invariants and metrics. Of a round of another version it shows only the violations. */
export function ResultsDialog({ round: { replayed, result }, onClose }: { round: ReplayRound; onClose: () => void }) {
  return (
    <Dialog name="replay-results" title={texts.title} onClose={onClose}>
      {result === null ? (
        <>
          <p>
            {texts.otherVersion} {texts.recorded({ count: replayed.violations.length })}
          </p>
          <InvariantList rows={recordedInvariants(replayed)} endMs={replayed.endMs} />
        </>
      ) : (
        <JudgedResults replayed={replayed} result={result} />
      )}
    </Dialog>
  )
}

function JudgedResults({ replayed, result }: { replayed: ReplayResult; result: RoundResult }) {
  const { mission, recording, endMs } = replayed
  const measured = useTimeSliced(() => measureInSteps(replayed), [replayed])
  const recordings = useMemo(() => [recording], [recording])
  const percent = percentServed(result.availability)
  const safety = { label: resultText.safetyLabel, value: formatVerdict(result) }
  const service = {
    label: mission.play.resultLabels?.served ?? resultText.availabilityLabel,
    value: formatMetric({ unit: 'percent', value: percent }, ''),
    note: formatServedCounts(result.availability),
  }
  return (
    <>
      <StatePanel items={percent === null ? [safety] : [safety, service]} />
      <p>{explainResult(result, replayed).join(' ')}</p>
      {measured !== null && (
        <>
          <InvariantList rows={measured.invariants} endMs={endMs} />
          <MissionMetrics mission={mission} values={measured.metrics} />
          <Counterfactual mission={mission} recordings={recordings} />
        </>
      )}
    </>
  )
}

function InvariantList({ rows, endMs }: { rows: readonly InvariantRow[]; endMs: number }) {
  if (rows.length === 0) return null
  return (
    <section>
      <h3>{texts.invariants}</h3>
      <ul class="results-invariants">
        {rows.map(({ id, name, statement, outcome }) => (
          <li key={id}>
            <InvariantStatus state={outcome.state} invariant={name} note={formatInvariantStatus(outcome, endMs)} />
            {statement !== null && <p>{statement}</p>}
          </li>
        ))}
      </ul>
    </section>
  )
}
