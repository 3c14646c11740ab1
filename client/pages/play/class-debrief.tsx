import { useContext, useState } from 'preact/hooks'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { MissionConceptCardLinks } from '../../components/cards/card-links.tsx'
import { Button } from '../../components/controls.tsx'
import { OpenHomeworkList, WorkLinks } from '../../components/homework/open-homework.tsx'
import { ClassSheetLinks } from '../../components/sheets/class-sheet-links.tsx'
import { formatClusterResult } from '#shared/describe/results.ts'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { playerNames } from '../../model/student/player-names.ts'
import type { PlayerNames } from '../../model/student/player-names.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import { describeLoadState } from '../../model/load-state.ts'
import { texts as playTexts } from '#text/play'
import { texts } from '#text/student-debrief'
import { OwnRounds } from './own-rounds.tsx'
import type { SeatWork } from './own-rounds.tsx'
import { StandaloneQuestion } from './standalone-question.tsx'
import { DisconnectedBanner, PlayTopBar } from '../../screens/round/top-bar.tsx'
import { DebriefPlaceholder } from '../../screens/debrief/debrief-frame.tsx'
import { useDebriefModule } from '../../screens/debrief/load.ts'
import { OnDebriefReady } from '../../screens/debrief/round-then-debrief.tsx'
import type { LobbyView } from '../../room/lobby-view.ts'

const QUESTIONS_MAX = 3

const DiscussionQuestions = ({ mission }: { mission: Mission }) => (
  <section>
    <h3>{texts.inClass.questions}</h3>
    <ol class="debrief-questions">
      {mission.lesson.questions.slice(0, QUESTIONS_MAX).map(({ question }) => (
        <li key={question}>{question}</li>
      ))}
    </ol>
  </section>
)

/**
 * The class page after a round. A question from the instructor takes the place of the debrief, until it is put aside.
 */
export function ClassDebrief({ game, lobby, work }: { game: StudentSession; lobby: LobbyView; work: SeatWork | null }) {
  // The lobby and a round's messages arrive in either order.
  const round = game.student.round.number === lobby.round ? game.student.round : null
  const recordings = round?.recordings.value ?? []
  const hasRecording = recordings.length > 0
  const result = round?.result.value ?? null
  const place = game.seating.value
  const hasPlayed = Boolean(round?.seat.value)
  // `lobby` names the next mission as soon as the instructor selects one.
  const missionId = round?.missionId ?? lobby.missionId
  const mission = getMissionIfLoaded(missionId)
  const ownSeats = recordings.flatMap(({ name, own = [] }) =>
    own.map(({ seat }) => ({ node: NODE_IDS[seat] ?? '', cluster: name })),
  )
  const module = useDebriefModule()
  const isBehindRound = useContext(OnDebriefReady) !== null
  const question = game.student.question.value
  // A second vote has a new number, so it comes to the front again.
  const [hiddenVote, setHiddenVote] = useState<number | null>(null)
  const isQuestionHidden = question?.n === hiddenVote
  const slide = lobby.shown?.slide
  const screensPart = slide?.kind === 'screens' ? slide.part : null
  const buttons =
    question === null ? (
      // A worksheet lists the round's partitions.
      hasRecording && screensPart !== 'question' && work && <WorkLinks {...work} mission={missionId} />
    ) : (
      <Button onClick={() => setHiddenVote(isQuestionHidden ? null : question.n)}>
        {isQuestionHidden ? texts.inClass.showQuestion : texts.inClass.showDebrief}
      </Button>
    )
  const topBar = (
    <PlayTopBar game={game} buttons={buttons}>
      <h1>{mission && topicHeading(mission.id).name}</h1>
      <span>{playTexts.round({ n: lobby.roundNumber })}</span>
      {ownSeats.length === 1 && ownSeats.map(own => <span>{texts.inClass.youWere(own)}</span>)}
    </PlayTopBar>
  )
  const extras = (
    <>
      {mission !== null && <DiscussionQuestions mission={mission} />}
      {hasRecording && <ClassSheetLinks code={game.code} mission={missionId} />}
      <MissionConceptCardLinks mission={missionId} />
      {work && <OpenHomeworkList {...work} />}
      {lobby.roundNumber > 1 && <OwnRounds game={game} beforeRound={lobby.roundNumber} />}
    </>
  )
  const nextSteps = <p class="debrief-next-round">{texts.inClass.nextRound}</p>
  const placeholder = (failure: string | null) => (
    <DebriefPlaceholder topBar={topBar} failure={failure}>
      {result !== null && <p>{formatClusterResult(result)}</p>}
      {extras}
      {nextSteps}
    </DebriefPlaceholder>
  )
  function renderScreen() {
    if (question !== null && !isQuestionHidden)
      return (
        <div class="play">
          {topBar}
          <main class="question-page">
            <StandaloneQuestion game={game} />
          </main>
        </div>
      )
    if (result === null && lobby.loadState !== '')
      return placeholder(describeLoadState(lobby.loadState, lobby.simVersions))
    if (!hasRecording && !hasPlayed) return placeholder(texts.over)
    if (module === 'failed') return placeholder(texts.unavailable)
    if (module === null || !hasRecording || mission === null) return placeholder(null)
    const students = place?.seats.filter(({ student }) => student !== '') ?? []
    // Names come from the present seats, which may have changed since the round.
    const namesOf = (ids: readonly (string | null)[] = []): PlayerNames =>
      playerNames(
        students.flatMap(({ student, name }) =>
          ids.includes(student) ? { node: NODE_IDS[ids.indexOf(student)] ?? '', name } : [],
        ),
      )
    return (
      <module.RecordedDebrief
        clusters={recordings.map(({ id, name, own = [], students: ids }) => ({ id, name, own, names: namesOf(ids) }))}
        mission={mission}
        // A lone student has nobody to compare with.
        screensPart={screensPart !== null && students.length < 2 ? 'answer' : screensPart}
        topBar={topBar}
        nextSteps={nextSteps}
        extras={extras}
        placeholder={placeholder}
      />
    )
  }
  return (
    <>
      {renderScreen()}
      {!isBehindRound && <DisconnectedBanner game={game} />}
    </>
  )
}
