import { useState } from 'preact/hooks'
import { lazyComponent } from '../../../components/hooks/use-loaded.ts'
import {
  Button,
  SegmentedControl,
  ColumnHeadings,
  LinkButton,
  NewTabLink,
  ObjectiveVerdict,
  Select,
} from '../../../components/index.ts'
import { texts as allTexts } from '#text/between-rounds'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as voteTexts } from '#text/vote'
import type { Slide } from '#shared/classroom/lesson/slides.ts'
import { CONCEPT_CARD_IDS } from '#shared/lesson/cards/ids.ts'
import { SHEET_IDS, sheetName } from '#shared/lesson/sheets/ids.ts'
import { findTopic } from '#shared/lesson/topics.ts'
import { SHEET_MINUTES_DEFAULT } from '#shared/classroom/lesson/plan.ts'
import { formatServedCounts, formatVerdict } from '#shared/describe/results.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as common } from '#text/common'
import { texts as resultText } from '#text/results'
import { texts as instructorViewTexts } from '#text/instructor-view'
import { texts as instructorTexts } from '#text/instructor'
import { texts as directTexts } from '#text/lesson-controls'
import { openPoll } from '../lesson/poll/poll-sheet.tsx'
import { LessonPlansButton, LessonStrip, ShortenControls } from '../lesson/strip.tsx'
import { SetupForm, StageField } from '../setup/setup.tsx'
import type { SessionProps, InstructorSession } from '../state/session.ts'
import type { PlayedRound } from './played-round.ts'
import { pathTo } from '../../../navigation/paths.ts'
import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import { describeQuestionEvidence } from '../../../model/cluster/question-evidence.ts'
import { subscribeToClusters } from '../state/session.ts'
import { recordingIdOf } from './results.tsx'
import { conceptCardName, missionName } from '../lesson/names.ts'
import { classTimeMs } from '../../../room/class-time.ts'

const texts = allTexts.drawer
const t = lessonPlanText.choose
const debriefTexts = instructorTexts.debrief

type Section = keyof typeof texts.sections

interface DrawerProps extends SessionProps {
  played: PlayedRound | null
  /** The lobby has its own controls for the lesson and the stage. */
  isInLobby?: boolean
}

/** The contents of the Advanced drawer outside a round: a row of tools, and one section at a time. */
export function BetweenRoundsDrawer(props: DrawerProps) {
  const { session, lobby } = props
  const sections: readonly Section[] = [
    ...(lobby.phase === 'debrief' ? (['results', 'questions'] as const) : []),
    ...(lobby.shortLessonTopic ? [] : (['round'] as const)),
    'lesson',
  ]
  const [chosen, setChosen] = useState<Section | null>(null)
  const section = sections.find(candidate => candidate === chosen) ?? sections[0] ?? 'round'
  return (
    <>
      <div class="advanced-tools">
        <SegmentedControl
          label={texts.label}
          value={section}
          onChange={setChosen}
          options={sections.map(value => ({ value, label: texts.sections[value] }))}
        />
        {!props.isInLobby && <LessonPlansButton session={session} />}
        <Button kind="quiet" icon="help" opensDialog onClick={() => openPoll(session)}>
          {session.question.value === null ? voteTexts.key : voteTexts.voteButton}
        </Button>
      </div>
      <div class={`advanced-section drawer-${section}`} role="group" aria-label={texts.sections[section]} tabIndex={0}>
        <SectionContent section={section} {...props} />
      </div>
    </>
  )
}

function SectionContent({ section, played, isInLobby, ...props }: DrawerProps & { section: Section }) {
  const { session, lobby } = props
  const running = session.runningPlan.value
  switch (section) {
    case 'results':
      return played && <ResultDetails session={session} played={played} />
    case 'questions':
      return played && <DiscussionQuestions session={session} mission={played.mission} />
    case 'round':
      return (
        <>
          {!isInLobby && running === null && <StageField {...props} />}
          <SetupForm {...props} />
          {lobby.phase === 'debrief' && running === null && (
            <Button iconAfter="right" onClick={() => void session.command({ kind: 'brief' })}>
              {lessonPlanText.next.brief}
            </Button>
          )}
        </>
      )
    case 'lesson':
      return (
        <>
          {running !== null && <LessonStrip {...props} />}
          {running !== null && <ShortenControls {...props} running={running} />}
          <SlidePicker
            missionId={lobby.shortLessonTopic ?? lobby.missionId}
            onShow={slide => void session.command({ kind: 'show', slide })}
          />
          {lobby.shown?.slide.kind === 'card' && <LazyCardTools {...props} />}
        </>
      )
  }
}

/** Loaded on demand, to keep the cards out of the initial bundle. */
const LazyCardTools = lazyComponent(async () => (await import('./notes.tsx')).ConceptCardTools)

/**
 * Projects a card, a worksheet or the mission's challenge only when its button is pressed. Otherwise arrow keys in a
 * list would project every entry.
 */
function SlidePicker({ missionId, onShow }: { missionId: string; onShow(slide: Slide): void }) {
  const [card, setCard] = useState<string>(CONCEPT_CARD_IDS[0] ?? '')
  const [sheet, setSheet] = useState<string>(SHEET_IDS[0] ?? '')
  return (
    <div class="instructor-row slide-picker">
      <Select
        class="field"
        label={lessonPlanText.edit.card}
        value={card}
        options={CONCEPT_CARD_IDS}
        nameOf={conceptCardName}
        onChange={setCard}
      />
      <Button onClick={() => onShow({ kind: 'card', card })}>{t.card}</Button>
      <Select
        class="field"
        label={lessonPlanText.edit.sheet}
        value={sheet}
        options={SHEET_IDS}
        nameOf={sheetName}
        onChange={setSheet}
      />
      <Button onClick={() => onShow({ kind: 'sheet', sheet, minutes: SHEET_MINUTES_DEFAULT })}>{t.sheet}</Button>
      {findTopic(missionId)?.hasChallenge && (
        <Button onClick={() => onShow({ kind: 'challenge', missionId })}>
          {t.challenge({ topic: missionName(missionId) })}
        </Button>
      )}
    </div>
  )
}

// The details of a debrief, for the Advanced drawer: a table of results, and further questions.

function ResultDetails({ session, played }: { session: InstructorSession; played: PlayedRound }) {
  subscribeToClusters(session)
  const { mission, position, ids } = played
  return (
    <>
      <MetricsTable session={session} />
      {position !== undefined && <LazyPositionSummary mission={mission} position={position} ids={ids} />}
      {mission.play.counterfactual !== undefined && <LazyCounterfactual mission={mission} ids={ids} />}
    </>
  )
}

/** Lists the mission's discussion questions, each with evidence from this round and a button that asks it. */
function DiscussionQuestions({ session, mission }: { session: InstructorSession; mission: Mission }) {
  subscribeToClusters(session)
  return (
    <ol class="debrief-ask">
      {mission.lesson.questions.map(({ question, facts }) => (
        <li key={question}>
          {question}{' '}
          {session.question.value === null && (
            <LinkButton label={`${directTexts.poll.this}: ${question}`} onClick={() => openPoll(session, question)}>
              {directTexts.poll.this}
            </LinkButton>
          )}
          <small>
            {describeQuestionEvidence(
              facts,
              session.classView.value?.clusters ?? [],
              cluster => cluster.clock.at(classTimeMs()),
              metric => formatMetric(metric, instructorViewTexts.none),
            )}
          </small>
        </li>
      ))}
    </ol>
  )
}

/**
 * Shows the mission's counterfactual (what would have happened under other conditions) for the whole class. Loaded on
 * demand because it needs the simulation.
 */
const LazyCounterfactual = lazyComponent(
  async () => (await import('../../../components/class/counterfactual.tsx')).CounterfactualOfRounds,
)

/**
 * Shows the question posed by the round's start position (a prepared situation that the round begins in) and how the
 * clusters answered it. Loaded on demand because it needs the simulation.
 */
const LazyPositionSummary = lazyComponent(
  async () => (await import('../../../components/position/closing.tsx')).ClassPositionSummary,
)

function MetricsTable({ session }: { session: InstructorSession }) {
  const clusters = session.classView.value?.clusters ?? []
  const metricColumns = clusters[0]?.missionMetrics(clusters[0].clock.at(classTimeMs())) ?? []
  return (
    <table class="debrief-metrics">
      <thead>
        <tr>
          <ColumnHeadings
            titles={[debriefTexts.cluster, resultText.safetyLabel, resultText.availabilityLabel, debriefTexts.p99]}
          />
          {metricColumns.map(metric => (
            <th scope="col" key={metric.id}>
              {metric.title}
              {formatObjective(metric) !== null && <small>{formatObjective(metric)}</small>}
            </th>
          ))}
          <th scope="col">{common.rounds.replay}</th>
        </tr>
      </thead>
      <tbody>
        {clusters.map(cluster => {
          const { result } = cluster
          const p99Ms = cluster.p99Ms()
          const id = recordingIdOf(session, cluster.cluster)
          return (
            <tr key={cluster.name}>
              <th scope="row">{cluster.name}</th>
              <td>{formatVerdict(result)}</td>
              <td>{formatServedCounts(result.availability)}</td>
              <td>{p99Ms === null ? debriefTexts.none : common.seconds.tenths({ ms: p99Ms })}</td>
              {cluster.missionMetrics(cluster.clock.at(classTimeMs())).map(metric => (
                <td key={metric.id}>
                  {formatMetric(metric, debriefTexts.none)}{' '}
                  <ObjectiveVerdict objective={metric.objective} value={metric.value} missedOnly />
                </td>
              ))}
              <td>
                {id === undefined ? (
                  <span class="quiet">{debriefTexts.saving}</span>
                ) : (
                  <NewTabLink
                    href={pathTo(`/replay/${id}`)}
                    aria-label={debriefTexts.replayOf({ cluster: cluster.name })}
                  >
                    {common.rounds.replay}
                  </NewTabLink>
                )}
              </td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
