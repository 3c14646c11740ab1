// The sentences below the truth: why an answer was wrong, what harm followed, and how the score counts it.

import { useMemo } from 'preact/hooks'
import { describeIsolation, findIsolations, isolationsAt } from '#shared/review/debrief/isolation.ts'
import { describeViolation } from '#shared/describe/facts.ts'
import { describeFault } from '#shared/describe/faults.ts'
import { describeContributingMistake, describeIncident, describeOutcome } from '#shared/describe/incident.ts'
import type { IncidentAccount } from '#shared/describe/incident.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { withOwnNode } from '#shared/describe/own-node.ts'
import { kindOfMistake } from '#shared/lesson/mistakes/kinds.ts'
import type { StoredAnswer } from '#shared/analysis/stored-answers.ts'
import type { DecisionMoment } from '#shared/review/moments/moments.ts'
import { isAnsweredLate } from '#shared/sim/model/incident.ts'
import type { Incident } from '#shared/sim/model/incident.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as incidentTexts } from '#text/incident'
import { texts as mistakeNames } from '#text/lesson/mistakes'
import { texts as all } from '#text/replay'
import { Emphasis } from '../../components/emphasis.tsx'
import { InstructorText } from '../../components/slides/instructor-text.tsx'
import { TallyChart } from '../../components/tally.tsx'
import { isListedFault } from '../../model/cluster/listed-faults.ts'
import type { ShownMoment } from '../../model/replay/moment.ts'
import type { ReplayNavigator } from '../../model/replay/navigator.ts'
import type { RecordedQuestion } from '../../model/replay/notes.ts'
import { hadStudent } from '../../model/replay/players.ts'
import { describeListedFault } from '../../model/replay/replay-text.ts'

const texts = all.account

/** Names the mistake of a stored answer. Returns null if it was right, or if this version does not know its code. */
export function nameStoredMistake(missionId: string, { mistake }: StoredAnswer): string | null {
  const kind = mistake && kindOfMistake(missionId, mistake.code)
  return kind === undefined ? null : mistakeNames[kind]
}

/** Returns the sentences of an incident. An earlier round has only its violation, or the story that was stored. */
function accountOf({ round, featured }: ReplayNavigator, incident: Incident): Omit<IncidentAccount, 'title'> | null {
  if (incident === featured?.incident) return featured.account
  if (round.evaluation !== null) return describeIncident(incident, round.mission)
  const { violation } = incident
  if (violation === null) return null
  const harm = { atMs: violation.atMs, sentence: describeViolation(violation, round.mission) }
  return { decision: null, fault: null, harm, invariant: invariantName(round.mission, violation.invariant) }
}

function IncidentSentences({ navigator, incident }: { navigator: ReplayNavigator; incident: Incident }) {
  const ownNode = navigator.lists.ownNodeAt(navigator.position.atMs)
  const { decision, harm, invariant } = withOwnNode(ownNode, () => accountOf(navigator, incident)) ?? {}
  // The sentence of a violation that the decision itself commits would only repeat the decision's.
  const isImmediate = incident.node !== null && incident.complaint === null && harm?.atMs === decision?.atMs
  const { mission, evaluation } = navigator.round
  const related =
    evaluation &&
    withOwnNode(ownNode, () => describeContributingMistake(incident, mission, navigator.lists.classmateNodes))
  return (
    <>
      {decision && (
        <p data-part="decision">
          <Emphasis text={decision.sentence} />
        </p>
      )}
      {harm ? (
        <p data-part="harm">
          <b>{isImmediate ? texts.violated : texts.harmAt(harm)}</b>{' '}
          <Emphasis text={isImmediate ? (invariant ?? '') : harm.sentence} />
        </p>
      ) : (
        <p class="quiet">{describeOutcome(incident, mission)}</p>
      )}
      {related && (
        <p class="quiet">
          <b>{incidentTexts.related(related)}</b> {related.sentence}
        </p>
      )}
    </>
  )
}

/** Says how the score counts a decision, where its marks alone would mislead. */
function describeScoring({ source, screen }: DecisionMoment, incident: Incident | null): string | null {
  if (source.kind === 'late') return texts.overdue
  if (source.kind === 'warned' && source.isCounted) return texts.withdrawn
  if (!source.isCounted) return source.mistake === null ? texts.unscored : texts.excused
  return source.mistake === null && incident !== null ? texts.rightEarlier({ atMs: screen.atMs }) : null
}

/** Returns what to do instead of a mistake, or else the card's rule if the student had to play without it. */
function describeAdvice({ view, protocol }: Mission, { source, screen }: DecisionMoment): string | null {
  const { node, mistake, kind } = source
  const { advice, warning } = mistake === null || isAnsweredLate(source) ? {} : view.describeMistake(node, mistake)
  const rule = screen.isUnguided ? screen.situation?.rule : undefined
  if (kind === 'warned' && warning !== undefined) return texts.warning({ warning })
  if (advice !== undefined) return advice
  const { event } = screen.situation ?? {}
  const leftMs = event?.on === 'request' ? event.request.deadlineAtMs - screen.self.clockMs : 0
  // Giving up looks reasonable beside a picture of a partition, which the node cannot know to last.
  if (mistake?.severity === 'wasteful' && protocol.actions[source.choice]?.refuses === true && leftMs >= 1_000)
    return texts.timeLeft({ ms: leftMs })
  return rule === undefined ? null : texts.rule({ rule })
}

function Tally({ question, answers }: RecordedQuestion) {
  return (
    <>
      <p>
        <b>
          <InstructorText text={question} />
        </b>
      </p>
      <TallyChart
        label={question}
        options={answers.map(({ answer, count, confidencePercent }) => ({
          label: <InstructorText text={answer} />,
          count,
          note: confidencePercent === null ? null : texts.sure({ percent: confidencePercent }),
          own: false,
        }))}
      />
    </>
  )
}

/** Lists the running faults that the headline leaves out. */
function OtherFaults({ navigator: { round, position }, headline }: { navigator: ReplayNavigator; headline: string }) {
  const running = round.observer.faultsAt(position.atMs).filter(isListedFault)
  const sentences = new Set(running.map(({ type, params }) => describeFault(type, params)))
  const others = [...sentences].filter(sentence => sentence !== headline)
  if (others.length === 0) return null
  return (
    <p class="quiet">
      <b>{texts.faults({ isFurther: others.length < sentences.size })}</b> {others.join(' ')}
    </p>
  )
}

/** Says from whom a partition had cut the node off at the cursor. */
function IsolationNote({ navigator: { round, position, lists } }: { navigator: ReplayNavigator }) {
  const { mission, evaluation } = round
  const { node, atMs } = position
  const isolations = useMemo(() => (evaluation ? findIsolations(mission, evaluation.trace, node) : []), [round, node])
  const text = withOwnNode(lists.ownNodeAt(atMs), () => describeIsolation(mission, isolationsAt(isolations, atMs)))
  return text === null ? null : <p data-part="isolation">{text}</p>
}

/** Explains a moment in a few sentences. */
export function MomentAccount({ navigator, moment }: { navigator: ReplayNavigator; moment: ShownMoment }) {
  const { mission } = navigator.round
  const { row, showsCluster } = navigator.position
  // In the overview, the line below the headline explains the moment. More text here would shrink the stage.
  if (showsCluster) return <div class="replay-account">{row?.kind === 'question' && <Tally {...row.question} />}</div>
  const { decision, incident } = moment
  const advice = decision && describeAdvice(mission, decision)
  const isScored = decision !== null && hadStudent(navigator.round, decision.source.node)
  const scoring = isScored ? describeScoring(decision, incident) : null
  const effect = row?.kind === 'fault' ? describeListedFault(navigator.round, row) : null
  return (
    <div class="replay-account">
      {effect !== null && (
        <p data-part="effect">
          {effect.counts} <b>{effect.harm}</b>
        </p>
      )}
      {incident !== null && <IncidentSentences navigator={navigator} incident={incident} />}
      {advice !== null && (
        <p data-part="advice">
          <Emphasis text={advice} />
        </p>
      )}
      {scoring !== null && <p class="quiet">{scoring}</p>}
      {row?.kind === 'stored' && (
        <p>
          <b>{nameStoredMistake(mission.id, row.answer)}</b> <span class="quiet">{texts.stored}</span>
        </p>
      )}
      {row?.kind === 'question' && <Tally {...row.question} />}
      {decision === null && incident === null && row?.kind !== 'question' && (
        <>
          <IsolationNote navigator={navigator} />
          <OtherFaults navigator={navigator} headline={moment.headline} />
        </>
      )}
    </div>
  )
}
