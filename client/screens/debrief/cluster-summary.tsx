// The debrief's first screen: how the cluster's round went, and who needed the student. It comes before the second try,
// so it says when the student made a mistake, but not which. It marks no classmate's mistake, and blames no node.

import { useMemo } from 'preact/hooks'
import { formatClusterResult, formatServedCounts } from '#shared/describe/results.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { requestCountOf } from '#shared/sim/model/availability.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { verdictOf } from '#shared/sim/model/results.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { texts as debriefText } from '#text/student-debrief'
import { Lanes } from '../../components/lanes/lanes.tsx'
import { InvariantStatusIcon } from '../../components/panels.tsx'
import { VERDICT_ICONS } from '../../components/verdict-icons.ts'
import { buildOverview } from '../../model/lanes/overview.ts'
import type { Overview } from '../../model/lanes/overview.ts'
import { withPlayerNames } from '../../model/student/player-names.ts'
import type { PlayerNames } from '../../model/student/player-names.ts'
import { markOf } from './answer-strip.tsx'

const texts = debriefText.cluster

interface ClusterSummaryProps {
  mission: Mission
  debrief: Debrief
  round: { nodes: readonly NodeId[]; facts: readonly Fact[]; endMs: SimMs }
  names: PlayerNames
}

/** Says in plain words what went wrong. It names neither a node nor a rule. */
const symptomOf = ({ view }: Mission, violation: FactOf<'violated'> | undefined): string | undefined =>
  violation && view.symptoms[violation.invariant]

function buildOwnOverview({ mission, debrief, round }: ClusterSummaryProps): Overview {
  const { node, lanes, reviews, safetyViolations: violations } = debrief
  const mistakes = reviews
    .filter(review => ['wrong', 'harmful'].includes(markOf(review)))
    .map(({ id, atMs, isHarmful }) => ({ id, atMs, node, isHarmful, text: texts.mistake }))
  const overview = buildOverview({ ...round, mission, lanes, mistakes, violations })
  // An invariant's name can be the very rule that the second try asks for.
  const textOf = (index: number): string => symptomOf(mission, violations[index]) ?? texts.violation
  return { ...overview, violations: overview.violations.map((mark, index) => ({ ...mark, text: textOf(index) })) }
}

/** Shows the verdict and the share served, and what each rests on. */
function Verdict({ mission, debrief: { result, safetyViolations } }: ClusterSummaryProps) {
  const [first] = safetyViolations
  const symptom = symptomOf(mission, first)
  const { safety, availability } = result
  const verdict = verdictOf(result)
  const label = mission.play.resultLabels?.served ?? texts.requests
  return (
    <header>
      <h2 class="debrief-headline">
        <InvariantStatusIcon state={VERDICT_ICONS[verdict]} /> {texts.title} <em>{formatClusterResult(result)}</em>
      </h2>
      <p>
        {verdict === 'violated' ? texts.verdicts.violated({ count: safety.violations }) : texts.verdicts[verdict]}{' '}
        {first && symptom && <b>{texts.symptom({ atMs: first.atMs, symptom })}</b>}{' '}
        {requestCountOf(availability) > 0 && texts.served({ label, counts: formatServedCounts(availability) })}
      </p>
    </header>
  )
}

/** Shows who needed the student, and what clients said of their node. */
function OwnNode({ mission, debrief: { node, contributions, complaints }, names }: ClusterSummaryProps) {
  if (contributions.length + complaints.length === 0) return null
  return (
    <div class="debrief-own-node">
      {contributions.length > 0 && (
        <section class="debrief-contributions">
          <h3>{texts.needed}</h3>
          <ul class="debrief-events">
            {contributions.map(({ atMs, describe }) => (
              <li>
                <span>{formatClock(atMs, 'm:ss')}</span> <span>{withPlayerNames(names, node, describe)}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {complaints.length > 0 && (
        <details class="debrief-complaints">
          <summary>{texts.complaints({ count: complaints.length })}</summary>
          <ul class="debrief-events" data-unspoken>
            {complaints.map(({ atMs, complaint }) => (
              <li>
                <span>{formatClock(atMs, 'm:ss')}</span>{' '}
                <q>{withPlayerNames(names, node, () => mission.view.describeComplaint(complaint))}</q>
              </li>
            ))}
          </ul>
          <p class="debrief-note">{texts.complaintsNote}</p>
        </details>
      )}
    </div>
  )
}

/** Shows the cluster's round from the point of view of one student. */
export function ClusterSummary(props: ClusterSummaryProps) {
  const { mission, debrief, round, names } = props
  const { node, periods } = debrief
  const overview = useMemo(() => buildOwnOverview(props), [mission, debrief])
  const notes = [
    ...periods.filter(({ fromMs, toMs }) => toMs - fromMs < round.endMs).map(own => texts.period({ node, ...own })),
    ...(Object.keys(names).some(other => other !== node) ? [texts.ownMistakes] : []),
  ]
  return (
    <section class="debrief-cluster">
      <Verdict {...props} />
      <OwnNode {...props} />
      <div data-unspoken>
        <Lanes overview={overview} names={{ ...names, [node]: texts.you }} ownNode={node} />
        {notes.length > 0 && <p class="debrief-note">{notes.join(' ')}</p>}
      </div>
    </section>
  )
}
