import { useEffect, useMemo } from 'preact/hooks'
import type { ActiveSlide } from '#shared/classroom/session/slides.ts'
import { isCardId } from '#shared/lesson/cards/ids.ts'
import { CardNotes } from '../../../components/cards/card-notes.tsx'
import { GradesLink } from '../../../components/class/grades-link.tsx'
import { Button, Wordmark, formatClassCode } from '../../../components/index.ts'
import { SlideBox, SlideView } from '../../../components/slides/slide.tsx'
import type { SlideViewProps } from '../../../components/slides/slide.tsx'
import { pathTo } from '../../../link/page/paths.ts'
import { connectProjector } from '../../../link/room/projector-connection.ts'
import { texts } from '../../../texts/session.ts'
import { texts as voteTexts } from '../../../texts/vote.ts'
import { VoteStatus } from '../lesson/poll/vote-state.tsx'
import { subscribeToTicks } from '../state/session.ts'
import type { SessionProps, InstructorSession } from '../state/session.ts'
import { useCardQuestion } from './card-question.ts'
import { StepGuide } from './dock.tsx'
import { isBlanked, toggleBlank, toggleOneScreenMode } from './navigation.ts'
import { stepName } from './names.ts'
import { formatStepTimeLeft, SessionPlansButton } from './strip.tsx'
import './presenter.css'

const t = texts.presenter

interface PresenterProps extends SessionProps {
  activeSlide: ActiveSlide
  slide: SlideViewProps['slide']
}

/** The instructor view while a slide is shown: a preview of the projector beside the presenter notes. */
export function PresenterView({ session, lobby, activeSlide, slide }: PresenterProps) {
  subscribeToTicks(session)
  const running = session.runningPlan.value
  const submissionCount = useSubmissionCount(session, slide.kind === 'sheet')
  return (
    <div class="presenter">
      <PresenterBar session={session} lobby={lobby} />
      <main>
        <section class="presenter-projector" aria-label={t.now}>
          <p role="status">{activeSlide.isBlanked ? t.isBlanked : t.now}</p>
          <SlideBox>
            <SlideView
              slide={slide}
              code={session.code}
              elapsedMs={() => session.serverMs() - activeSlide.sinceMs}
              submissionCount={submissionCount}
            />
          </SlideBox>
        </section>
        <section class="presenter-notes" key={activeSlide.sinceMs} aria-label={t.notes} tabIndex={0}>
          <LivePoll session={session} />
          {slide.kind === 'card'
            ? isCardId(slide.card) && <CardNotes id={slide.card} />
            : running !== null && <StepGuide session={session} lobby={lobby} running={running} />}
          {slide.kind === 'code' && <ProjectorSetupHint session={session} />}
          {(slide.kind === 'home' || slide.kind === 'sheet') && (
            <p class="quiet">
              {t.grades} <GradesLink code={session.code} secret={session.secret} kind="link" />
            </p>
          )}
        </section>
      </main>
    </div>
  )
}

function PresenterBar({ session, lobby }: SessionProps) {
  const running = session.runningPlan.value
  const startPoll = useCardQuestion({ session, lobby })
  const cueCount = running?.plan.steps[running.at.step]?.cues.length ?? 0
  return (
    <header class="presenter-bar">
      <Wordmark />
      <SessionPlansButton session={session} />
      <Button
        kind="quiet"
        icon="help"
        onClick={() => {
          session.sheet.value = 'ask'
        }}
      >
        {voteTexts.key}
      </Button>
      <h1>
        {running === null
          ? lobby.title
          : texts.place(stepName(running.plan, running.at.step), running.at.cue + 1, cueCount)}
      </h1>
      {running !== null && <b class="presenter-left">{formatStepTimeLeft(session, running)}</b>}
      <span class="presenter-code">
        <b class="mono">{formatClassCode(lobby.code)}</b> {t.here(lobby.here)}
      </span>
      <Button pressed={isBlanked(lobby)} onClick={() => toggleBlank({ session, lobby })}>
        <kbd>B</kbd> {t.blank}
      </Button>
      {startPoll !== null && (
        <Button onClick={startPoll}>
          <kbd>A</kbd> {t.askAll}
        </Button>
      )}
      <Button onClick={toggleOneScreenMode}>
        <kbd>W</kbd> {t.oneScreen}
      </Button>
    </header>
  )
}

/** Returns the number of submitted worksheets, read from a projector connection. Null until it is known. */
function useSubmissionCount({ code, secret }: InstructorSession, isEnabled: boolean): number | null {
  const link = useMemo(() => (isEnabled ? connectProjector({ code, key: secret }) : null), [isEnabled])
  useEffect(() => () => link?.close(), [link])
  return link?.view.value?.activeSlide?.submissionCount ?? null
}

/** Shows the votes of the running poll, if there is one. */
function LivePoll({ session }: { session: InstructorSession }) {
  const question = session.question.value
  if (question === null) return null
  return (
    <div class="presenter-vote">
      <VoteStatus question={question} />
      <div class="instructor-row">
        {question.firstVote === null && question.disclosure !== 'answer' && (
          <Button icon="again" onClick={() => void session.command({ kind: 'vote-again' })}>
            {voteTexts.again}
          </Button>
        )}
        <Button
          kind="quiet"
          onClick={() => {
            session.sheet.value = 'ask'
          }}
        >
          {voteTexts.more}
        </Button>
      </div>
    </div>
  )
}

/** Explains how to put the slides on the projector. */
function ProjectorSetupHint({ session }: { session: InstructorSession }) {
  const key = session.links.value?.projector
  return (
    <p>
      {t.oneScreenHint}{' '}
      {key !== undefined && (
        <a class="link" href={pathTo(`/projector#${session.code}.${key}`)} target="_blank" rel="noreferrer">
          {t.openProjector}
        </a>
      )}
    </p>
  )
}
