// What the instructor reads beside the preview: the answer, the votes, and replies to what students may say.

import type { ClassStory } from '#shared/review/story/class-stories.ts'
import type { Vote } from '#shared/review/story/vote.ts'
import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { isConceptCardId } from '#shared/lesson/cards/ids.ts'
import type { ConceptCardId } from '#shared/lesson/cards/ids.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { textsOf } from '#shared/lesson/markup/notes.ts'
import { cueAt } from '#shared/lesson/plans/cues.ts'
import { texts as resultText } from '#text/results'
import { ConceptCardSources } from '../../../components/cards/card-notes.tsx'
import { Emphasis } from '../../../components/emphasis.tsx'
import { IncidentSummary } from '../../../components/incident.tsx'
import { isOutageSlide } from '../../../model/result-slides.ts'
import type { StoryFrame } from '../../../model/result-slides.ts'
import { lazyComponent } from '../../../components/hooks/use-loaded.ts'
import { Button, DescriptionList, LinkButton } from '../../../components/index.ts'
import { VoteResult } from '../../../components/class/vote-result.tsx'
import { texts } from '#text/between-rounds'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts as directTexts } from '#text/lesson-controls'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as voteTexts } from '#text/vote'
import { currentAdvice } from '../lesson/poll/vote-state.tsx'
import { RunbookList } from '../lesson/runbook-panel.tsx'
import { startConceptCardPoll, useConceptCardQuestion } from '../lesson/card-question.ts'
import { EditLessonLink } from '../lesson/lesson-links.tsx'
import type { ProjectedChallenge } from '../lesson/challenge.ts'
import { MomentNote } from '../lesson/moment.tsx'
import { currentGuidance } from '../lesson/names.ts'
import { currentResultPart, storyChoices } from '../lesson/navigation.ts'
import type { Navigation } from '../lesson/navigation.ts'
import { questionStatus } from '../lesson/round-questions.ts'
import { hasPausedVote, pausedVoteOf } from '../lesson/votes.ts'
import { useDescribedQuestion } from '../lesson/puzzle.ts'
import { formatStepTimeLeft } from '../lesson/strip.tsx'
import { nameOfChoice } from '../../../model/faults/chosen-faults.ts'
import { chosenFaults, RoundFaults } from '../setup/round-faults.tsx'
import { selectMission } from '../setup/round-setup.ts'
import { LinkedPlanOffer, MissionField } from '../setup/setup.tsx'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { PrivateNotes, QuestionNotes } from '../lesson/material/parts.tsx'
import { InstructorText } from '../../../components/slides/instructor-text.tsx'
import { currentResultSlide } from './played-round.ts'
import type { PlayedProps, PlayedRound } from './played-round.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'

interface ProjectedProps {
  lobby: LobbyView
  played: PlayedRound | null
}

function projectedCard({ shown }: LobbyView): ConceptCardId | null {
  return shown?.slide.kind === 'card' && isConceptCardId(shown.slide.card) ? shown.slide.card : null
}

const isQuestionProjected = (lobby: LobbyView): boolean => ['cause', 'answer'].includes(currentResultPart(lobby) ?? '')

/** Returns the story whose vote or answer is projected. A start position has its own question instead. */
function votedStory({ lobby, played }: ProjectedProps): ClassStory | undefined {
  const story = played?.discussion?.story
  return isQuestionProjected(lobby) && played?.position === undefined && story?.vote ? story : undefined
}

const sentenceOf = (frame: StoryFrame | undefined): string | undefined => frame?.story.steps[frame.step]?.sentence

/** The text below the preview: the explanation of a card, the answer about the round, or the story's sentence. */
export function ReadAloud({ lobby, played, challenge }: ProjectedProps & { challenge: ProjectedChallenge | null }) {
  const card = projectedCard(lobby)
  const closing = isQuestionProjected(lobby) ? played?.position?.closing : undefined
  const answer = closing?.answer ?? votedStory({ lobby, played })?.account?.decision?.sentence
  const sentence = challenge?.steps[challenge.frame]?.sentence ?? sentenceOf(played?.frame)
  const text = card === null ? (answer ?? sentence) : getConceptCard(card).speakerNotes
  if (text === undefined) return null
  return (
    <div class="read-aloud" tabIndex={0}>
      <h2 class="frame-label">{answer === undefined ? texts.readAloud : texts.answerAloud}</h2>
      <p>
        <Emphasis text={text} />
      </p>
    </div>
  )
}

const LazyOutageNotes = lazyComponent(async () => (await import('./outage-notes.tsx')).OutageNotes)

/** The contents of the panel right of the preview. */
export function Notes(props: SessionProps & Pick<Navigation, 'played' | 'challenge' | 'skip'>) {
  const { session, lobby, played, challenge, skip } = props
  useConceptCardQuestion({ session, lobby })
  const question = useDescribedQuestion(session.question.value)
  const running = session.runningPlan.value
  const cardId = projectedCard(lobby)
  const card = cardId && getConceptCard(cardId)
  const voted = votedStory({ lobby, played })
  const isStory = currentResultPart(lobby) === 'story'
  const activity = running === null ? '' : currentGuidance(running).students
  const slideKind = lobby.shown?.slide.kind
  const cue = running && cueAt(running.plan, running.at)
  const isAnswerDue = currentResultPart(lobby) === 'answer' && running !== null && hasPausedVote(running)
  const pausedVote = isAnswerDue && played && pausedVoteOf(played.mission)
  // A round's story and its vote need the panel in between.
  const isOutageDue = ['chart', 'answer'].includes(currentResultPart(lobby) ?? '')
  const skipButton = skip !== null && <LinkButton onClick={skip.run}>{skip.label}</LinkButton>
  return (
    <>
      {question !== null && (
        <div>
          <Votes question={question} />
          {skipButton}
        </div>
      )}
      <MomentNote session={session} />
      {question !== null && <QuestionNotes question={question} />}
      {slideKind === 'text' && cue?.kind === 'text' && <PrivateNotes sources={textsOf(cue)} />}
      {played?.outage !== undefined && isOutageDue && <LazyOutageNotes id={played.outage} />}
      {played?.previewed && <StoryAccount session={session} lobby={lobby} story={played.previewed} played={played} />}
      {isStory && (
        <div class="story-notes">
          {played && <StoryNotes session={session} lobby={lobby} played={played} />}
          {skipButton}
        </div>
      )}
      {challenge?.frame === -1 && <LazyChallengeNotes {...challenge} />}
      {challenge !== null && challenge.frame >= 0 && (
        <div class="story-notes">
          <NextSentence text={challenge.steps[challenge.frame + 1]?.sentence} />
        </div>
      )}
      {challenge !== null && question === null && skipButton}
      {question === null && !isStory && challenge === null && (activity !== '' || skip !== null) && (
        <div>
          <Note title={texts.students} text={activity || texts.votesNext} />
          {skipButton}
        </div>
      )}
      {lobby.shown?.slide.kind === 'sheet' && <LazySheetNotes {...lobby.shown.slide} />}
      {(slideKind === 'puzzle' || slideKind === 'challenge' || slideKind === 'screens') && running !== null && (
        <Note title={lessonPlanText.steps[slideKind]} text={formatStepTimeLeft(session, running)} />
      )}
      {lobby.shown?.slide.kind === 'puzzle' && lobby.shown.slide.attack === undefined && (
        <LazySolution puzzleId={lobby.shown.slide.puzzle} />
      )}
      {slideKind === 'text' && running !== null && (
        <div>
          <EditLessonLink session={session} plan={running.plan} label={lessonPlanText.edit.title} />
        </div>
      )}
      {card !== null && (
        <div>
          <h2 class="frame-label">{texts.cardQuestion}</h2>
          <Replies replies={[{ response: card.question, reply: card.answer }]} />
        </div>
      )}
      {card !== null && <IfYouHear replies={card.commonResponses} />}
      {pausedVote && questionStatus(lobby, pausedVote.question) === 'asked' && (
        <Note title={lessonPlanText.notes.pausedVote} text={`${pausedVote.question} ${pausedVote.answer}`} />
      )}
      {voted?.vote && <IfYouHear replies={repliesTo(voted.vote)} />}
      {currentResultPart(lobby) === 'chart' && !isOutageSlide(currentResultSlide(lobby)) && (
        <div>
          {played?.mission.play.resultLabels === undefined && (
            <Note title={texts.chart.question} text={texts.chart.answer} />
          )}
          <Note title={resultText.safetyLabel} text={texts.chart.safety} />
          <Note title={resultText.availabilityLabel} text={texts.chart.availability} />
          <Note title={resultText.verdicts['not-tested']} text={texts.chart.notTested} />
        </div>
      )}
      {slideKind === 'home' && !lobby.shortLessonTopic && (
        <Note title={lessonPlanText.cues.home} text={texts.homework} />
      )}
      {slideKind === 'sheet' && <Note title={texts.afterwards} text={texts.grades} />}
      {lobby.phase === 'briefing' && slideKind === undefined && <BriefingNotes session={session} lobby={lobby} />}
      {lobby.phase === 'debrief' && running === null && question === null && (
        <details
          class="next-round"
          onToggle={({ currentTarget }) => currentTarget.open && currentTarget.scrollIntoView({ block: 'nearest' })}
        >
          <summary>{texts.nextRound}</summary>
          <SingleRoundFields session={session} lobby={lobby} />
        </details>
      )}
    </>
  )
}

function SingleRoundFields(props: SessionProps) {
  return (
    <div class="single-round">
      <MissionField current={props.lobby.missionId} onChoose={missionId => selectMission(props, missionId)} />
      <RoundFaults {...props} />
      <LinkedPlanOffer {...props} />
    </div>
  )
}

/** The faults of the briefed round. A single round's can be changed here, and so can its mission. */
function BriefingNotes({ session, lobby }: SessionProps) {
  const faults = chosenFaults(session)
  if (faults === null) return null
  const isSingle = session.runningPlan.value === null
  return (
    <>
      {isSingle ? (
        <SingleRoundFields session={session} lobby={lobby} />
      ) : (
        <Note title={texts.faults} text={nameOfChoice(faults)} />
      )}
      {(!isSingle || faults === 'mission') && <RunbookList session={session} />}
    </>
  )
}

/** Loads the worksheets only when one is shown. */
const LazySheetNotes = lazyComponent(async () => (await import('./sheet-notes.tsx')).SheetNotes)

/** Offers a solution until the class sees one. */
const LazySolution = lazyComponent(async () => (await import('./puzzle-solution.tsx')).PuzzleSolution)

const LazyChallengeNotes = lazyComponent(async () => (await import('./challenge-notes.tsx')).ChallengeNotes)

function Note({ title, text }: { title: string; text: string }) {
  return (
    <div class="note">
      <h2 class="frame-label">{title}</h2>
      <p>
        <InstructorText text={text} />
      </p>
    </div>
  )
}

const describeSource = (session: InstructorSession, { cluster }: ClassStory): string =>
  cluster === null
    ? texts.story.example
    : texts.story.from({ cluster: session.classView.value?.clusters[cluster]?.name ?? '' })

function StoryAccount({ session, story, played }: PlayedProps & { story: ClassStory }) {
  const isExampleFirst = played.discussion?.index === 0 && played.discussion.story.cluster === null
  const isViolated = session.classView.value?.clusters.some(({ result }) => result.safety.causes > 0)
  return (
    <div class="story-account">
      <h2 class="frame-label">{texts.story.coming}</h2>
      <b>{story.title}</b>
      {story.account === null ? (
        <p>
          <Emphasis text={(story.steps.find(({ kind }) => kind === 'rule') ?? story.steps[0])?.sentence ?? ''} />
        </p>
      ) : (
        <IncidentSummary account={story.account} />
      )}
      <p class="quiet">{describeSource(session, story)}</p>
      {isExampleFirst && isViolated && <p>{texts.story.unprojectable}</p>}
    </div>
  )
}

/** Announces the next step of a story, or its end. */
function NextSentence({ text = texts.story.end }: { text: string | undefined }) {
  return (
    <>
      <h2 class="frame-label">{texts.story.next}</h2>
      <p>
        <Emphasis text={text} />
      </p>
    </>
  )
}

function StoryNotes(props: PlayedProps) {
  const { frame, nextFrame, previewed } = props.played
  return (
    <>
      {frame !== undefined && previewed === undefined && (
        <>
          <NextSentence text={sentenceOf(nextFrame)} />
          <p class="quiet">{describeSource(props.session, frame.story)}</p>
        </>
      )}
      {storyChoices(props).map(({ label, run }) => (
        <LinkButton key={label} onClick={run}>
          {label}
        </LinkButton>
      ))}
    </>
  )
}

function Votes({ question }: { question: QuestionView }) {
  const { correctAnswer, tally, answerCount, participantCount, disclosure } = question
  const advice = currentAdvice(question)
  return (
    <>
      <h2 class="frame-label">{disclosure === 'nothing' ? texts.votesSoFar : voteTexts.sees[disclosure]}</h2>
      <p class="votes-count" role="status">
        {correctAnswer === null || answerCount === 0
          ? directTexts.poll.answered({ answered: answerCount, total: participantCount })
          : texts.areRight({ right: tally?.[correctAnswer.option]?.count ?? 0, total: answerCount })}
      </p>
      <VoteResult question={question} withConfidence withoutExplanation />
      {advice !== null && <p class="votes-advice">{texts.advice[advice.next]}</p>}
    </>
  )
}

interface Reply {
  response: string
  reply: string
}

/** Returns replies to the two wrong options on the ballot: the other node, and no node at all. */
function repliesTo({ nodes, culprit }: Vote): Reply[] {
  const otherNodes = nodes.filter(node => node !== culprit)
  const { response, reply } = texts.replies.otherNode
  return [...otherNodes.map(node => ({ response: response({ node }), reply: reply({ node }) })), texts.replies.noNode]
}

function IfYouHear({ replies }: { replies: readonly Reply[] }) {
  return (
    <div>
      <h2 class="frame-label">{texts.ifYouHear}</h2>
      <Replies replies={replies} />
    </div>
  )
}

function Replies({ replies }: { replies: readonly Reply[] }) {
  const items = replies.map(({ response, reply }) => [frameTexts.quote({ sentence: response }), reply] as const)
  return <DescriptionList class="replies" items={items} />
}

/** For the Advanced drawer: the projected card's sources, and a button that puts its question to the vote. */
export function ConceptCardTools({ session, lobby }: SessionProps) {
  const card = projectedCard(lobby)
  if (card === null) return null
  return (
    <>
      {getConceptCard(card).vote !== null && session.question.value === null && (
        <Button onClick={() => startConceptCardPoll(session, card)}>
          <kbd>A</kbd> {directTexts.poll.this}
        </Button>
      )}
      <div class="card-notes">
        <ConceptCardSources id={card} />
      </div>
    </>
  )
}
