// What the instructor reads beside the preview: the answer, the votes, and replies to what students may say.

import type { Slide } from '#shared/classroom/session/slides.ts'
import type { ChosenCause } from '#shared/review/debrief/cause/choose.ts'
import type { CauseSlide } from '#shared/review/debrief/cause/slide.ts'
import type { StoryFrame } from '#shared/review/story/class-stories.ts'
import { getConceptCard } from '#shared/lesson/cards/card.ts'
import { isConceptCardId } from '#shared/lesson/cards/ids.ts'
import type { ConceptCardId } from '#shared/lesson/cards/ids.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { textsOf } from '#shared/lesson/markup/notes.ts'
import { cueAt } from '#shared/lesson/sessions/cues.ts'
import { texts as resultText } from '#text/results'
import { ConceptCardSources } from '../../../components/cards/card-notes.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import { Button } from '../../../components/index.ts'
import { VoteResult } from '../../../components/class/vote-result.tsx'
import type { LobbyView } from '../../../link/room/connection.ts'
import { texts } from '#text/between-rounds'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts as directTexts } from '#text/lesson-controls'
import { texts as sessionTexts } from '#text/session'
import { texts as voteTexts } from '#text/vote'
import { currentAdvice } from '../lesson/poll/vote-state.tsx'
import { RunbookList } from '../lesson/runbook-panel.tsx'
import { startConceptCardPoll, useConceptCardQuestion } from '../session/card-question.ts'
import { EditLessonLink } from '../session/edit-link.tsx'
import { currentGuidance } from '../session/names.ts'
import { currentResultPart } from '../session/navigation.ts'
import type { Navigation } from '../session/navigation.ts'
import { pausedVoteOf, wasPausedVoteAsked } from '../session/paused-vote.ts'
import { useDescribedQuestion } from '../session/puzzle.ts'
import { formatStepTimeLeft } from '../session/strip.tsx'
import { OwnFaultsField } from '../setup/own-faults-field.tsx'
import { describeFaultPlan } from '../setup/setup.tsx'
import type { SessionProps } from '../state/session.ts'
import { PrivateNotes, QuestionNotes } from '../lesson/material/private-notes.tsx'
import { InstructorText } from '../../../components/slides/instructor-text.tsx'
import { projectedStory } from './played-round.ts'
import type { PlayedRound, ProjectedStory } from './played-round.ts'
import { texts as stageTexts } from '#text/stages'

interface ProjectedProps {
  lobby: LobbyView
  played: PlayedRound | null
}

function projectedCard({ shown }: LobbyView): ConceptCardId | null {
  return shown?.slide.kind === 'card' && isConceptCardId(shown.slide.card) ? shown.slide.card : null
}

const isQuestionProjected = (lobby: LobbyView): boolean => ['cause', 'answer'].includes(currentResultPart(lobby) ?? '')

function projectedCause({ lobby, played }: ProjectedProps): ChosenCause | undefined {
  return isQuestionProjected(lobby) && played?.cause !== 'pending' ? (played?.cause ?? undefined) : undefined
}

const sentenceOf = (frame: StoryFrame | undefined): string | undefined => frame?.steps[frame.index]?.sentence

/** The text below the preview: the explanation of a card, the answer about the round, or the story's sentence. */
export function ReadAloud({ lobby, played }: ProjectedProps) {
  const card = projectedCard(lobby)
  const closing = isQuestionProjected(lobby) ? played?.position?.closing : undefined
  const cause = projectedCause({ lobby, played })
  const answer = closing?.answer ?? (cause && `${cause.slide.mistake}.`)
  const story = projectedStory(played)
  const text = card === null ? (answer ?? sentenceOf(story?.frames[story.index])) : getConceptCard(card).speakerNotes
  if (text === undefined) return null
  return (
    <div class="read-aloud" tabIndex={0}>
      <h2 class="frame-label">{answer === undefined ? texts.readAloud : texts.answerAloud}</h2>
      <p>{text}</p>
    </div>
  )
}

/** The contents of the panel right of the preview. */
export function Notes({ session, lobby, played, skip }: SessionProps & Pick<Navigation, 'played' | 'skip'>) {
  useConceptCardQuestion({ session, lobby })
  const question = useDescribedQuestion(session.question.value)
  const running = session.runningPlan.value
  const cardId = projectedCard(lobby)
  const card = cardId && getConceptCard(cardId)
  const slide = projectedCause({ lobby, played })?.slide
  const isStory = currentResultPart(lobby) === 'story'
  const story = projectedStory(played)
  const activity = running === null ? '' : currentGuidance(running).students
  const slideKind = lobby.shown?.slide.kind
  const cue = running && cueAt(running.plan, running.at)
  const isAnswerDue = currentResultPart(lobby) === 'answer' && wasPausedVoteAsked(lobby)
  const pausedVote = isAnswerDue && played && pausedVoteOf(played.mission)
  const skipButton = skip !== null && (
    <button type="button" class="link" onClick={skip.run}>
      {skip.label}
    </button>
  )
  return (
    <>
      {question !== null && (
        <div>
          <Votes question={question} />
          {skipButton}
        </div>
      )}
      {question !== null && <QuestionNotes question={question} />}
      {slideKind === 'text' && cue?.kind === 'text' && <PrivateNotes sources={textsOf(cue)} />}
      {isStory && (
        <div>
          {story !== null && <StoryNotes {...story} />}
          {skipButton}
        </div>
      )}
      {question === null && !isStory && (activity !== '' || skip !== null) && (
        <div>
          <Note title={texts.students} text={activity || texts.votesNext} />
          {skipButton}
        </div>
      )}
      {lobby.shown?.slide.kind === 'sheet' && <LazySheetNotes {...lobby.shown.slide} />}
      {slideKind === 'puzzle' && running !== null && (
        <Note title={sessionTexts.steps.puzzle} text={formatStepTimeLeft(session, running)} />
      )}
      {slideKind === 'text' && running !== null && (
        <div>
          <EditLessonLink session={session} plan={running.plan} label={sessionTexts.edit.title} />
        </div>
      )}
      {card !== null && (
        <div>
          <h2 class="frame-label">{texts.cardQuestion}</h2>
          <Replies replies={[{ response: card.question, reply: card.answer }]} />
        </div>
      )}
      {card !== null && <IfYouHear replies={card.commonResponses} />}
      {pausedVote && (
        <Note title={sessionTexts.notes.pausedVote} text={`${pausedVote.question} ${pausedVote.answer}`} />
      )}
      {slide !== undefined && <IfYouHear replies={repliesTo(slide)} />}
      {currentResultPart(lobby) === 'chart' && played?.stage === 'challenge' && (
        <Note title={stageTexts.question} text={played.mission.stages.challenge.explanation} />
      )}
      {currentResultPart(lobby) === 'chart' && played?.stage !== 'challenge' && (
        <div>
          {played?.mission.play.resultLabels === undefined && (
            <Note title={texts.chart.question} text={texts.chart.answer} />
          )}
          <Note title={resultText.safetyLabel} text={texts.chart.safety} />
          <Note title={resultText.availabilityLabel} text={texts.chart.availability} />
          <Note title={texts.chart.stars} text={texts.chart.starRule} />
        </div>
      )}
      {slideKind === 'home' && <Note title={sessionTexts.cues.home} text={texts.homework} />}
      {slideKind === 'sheet' && <Note title={texts.afterwards} text={texts.grades} />}
      {lobby.phase === 'briefing' && slideKind === undefined && (
        <>
          <Note title={texts.faults} text={describeFaultPlan(session, lobby)} />
          <OwnFaultsField session={session} lobby={lobby} />
          <RunbookList session={session} />
        </>
      )}
    </>
  )
}

/** Loads the worksheets only when one is shown. */
function LazySheetNotes(slide: Extract<Slide, { kind: 'sheet' }>) {
  const module = useLoaded(() => import('./sheet-notes.tsx'), [])
  return module && <module.SheetNotes {...slide} />
}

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

function StoryNotes({ frames, index }: ProjectedStory) {
  const cluster = frames[index]?.cluster ?? null
  const t = texts.story
  return (
    <>
      <Note title={t.next} text={sentenceOf(frames[index + 1]) ?? t.end} />
      <Note title={cluster === null ? t.otherClusters : t.from({ cluster })} text={t.chooseCluster} />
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
function repliesTo({ ballot: { nodes, rightIndex } }: CauseSlide): Reply[] {
  const otherNodes = nodes.filter((_, index) => index !== rightIndex)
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
  return (
    <dl class="replies">
      {replies.map(({ response, reply }) => (
        <div key={response}>
          <dt>{frameTexts.quote({ sentence: response })}</dt>
          <dd>{reply}</dd>
        </div>
      ))}
    </dl>
  )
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
