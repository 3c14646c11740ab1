import { useEffect, useMemo } from 'preact/hooks'
import type { ActiveSlide } from '#shared/classroom/session/shown.ts'
import { isCardId } from '#shared/lesson/cards/ids.ts'
import { CardNotes } from '../../../components/cards/card-notes.tsx'
import { MarksLink } from '../../../components/class/marks-link.tsx'
import { Button, Wordmark, spaced } from '../../../components/index.ts'
import { SlideBox, SlideView } from '../../../components/slides/slide.tsx'
import type { SlideViewProps } from '../../../components/slides/slide.tsx'
import { pathTo } from '../../../link/page/paths.ts'
import { connectProjector } from '../../../link/room/wall-link.ts'
import { texts } from '../../../texts/session.ts'
import { texts as voteTexts } from '../../../texts/vote.ts'
import { VoteState } from '../lesson/ask/vote-state.tsx'
import { followTime } from '../state/session.ts'
import type { InRound, Session } from '../state/session.ts'
import { useCardQuestion } from './card-question.ts'
import { Guide } from './dock.tsx'
import { isBlanked, switchBlank, switchScreen } from './lead.ts'
import { stepName } from './names.ts'
import { formatStepTimeLeft, SessionKey } from './strip.tsx'
import './presenter.css'

const t = texts.presenter

interface PresenterProps extends InRound {
  shown: ActiveSlide
  slide: SlideViewProps['slide']
}

/** The instructor view while a slide is shown: a preview of the projector beside the presenter notes. */
export function Presenter({ session, lobby, shown, slide }: PresenterProps) {
  followTime(session)
  const running = session.running.value
  const handedIn = useHandedIn(session, slide.kind === 'sheet')
  return (
    <div class="presenter">
      <PresenterBar session={session} lobby={lobby} />
      <main>
        <section class="presenter-wall" aria-label={t.now}>
          <p role="status">{shown.isBlanked ? t.isBlanked : t.now}</p>
          <SlideBox>
            <SlideView
              slide={slide}
              code={session.code}
              forMs={() => session.serverMs() - shown.sinceMs}
              handedIn={handedIn}
            />
          </SlideBox>
        </section>
        <section class="presenter-notes" key={shown.sinceMs} aria-label={t.notes} tabIndex={0}>
          <Vote session={session} />
          {slide.kind === 'card'
            ? isCardId(slide.card) && <CardNotes id={slide.card} />
            : running !== null && <Guide session={session} lobby={lobby} running={running} />}
          {slide.kind === 'code' && <Screens session={session} />}
          {(slide.kind === 'home' || slide.kind === 'sheet') && (
            <p class="quiet">
              {t.marks} <MarksLink code={session.code} secret={session.secret} kind="link" />
            </p>
          )}
        </section>
      </main>
    </div>
  )
}

function PresenterBar({ session, lobby }: InRound) {
  const running = session.running.value
  const startPoll = useCardQuestion({ session, lobby })
  const cues = running?.plan.steps[running.at.step]?.cues.length ?? 0
  return (
    <header class="presenter-bar">
      <Wordmark />
      <SessionKey session={session} />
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
          : texts.place(stepName(running.plan, running.at.step), running.at.cue + 1, cues)}
      </h1>
      {running !== null && <b class="presenter-left">{formatStepTimeLeft(session, running)}</b>}
      <span class="presenter-code">
        <b class="mono">{spaced(lobby.code)}</b> {t.here(lobby.here)}
      </span>
      <Button pressed={isBlanked(lobby)} onClick={() => switchBlank({ session, lobby })}>
        <kbd>B</kbd> {t.blank}
      </Button>
      {startPoll !== null && (
        <Button onClick={startPoll}>
          <kbd>A</kbd> {t.askAll}
        </Button>
      )}
      <Button onClick={switchScreen}>
        <kbd>W</kbd> {t.oneScreen}
      </Button>
    </header>
  )
}

/** Returns the number of submitted worksheets, read from a projector connection. Null until it is known. */
function useHandedIn({ code, secret }: Session, isWanted: boolean): number | null {
  const link = useMemo(() => (isWanted ? connectProjector({ code, key: secret }) : null), [isWanted])
  useEffect(() => () => link?.close(), [link])
  return link?.view.value?.activeSlide?.submissionCount ?? null
}

/** Shows the votes of the running poll, if there is one. */
function Vote({ session }: { session: Session }) {
  const question = session.question.value
  if (question === null) return null
  return (
    <div class="presenter-vote">
      <VoteState question={question} />
      <div class="host-row">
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
function Screens({ session }: { session: Session }) {
  const key = session.links.value?.projector
  return (
    <p>
      {t.oneScreenHint}{' '}
      {key !== undefined && (
        <a class="link" href={pathTo(`/wall#${session.code}.${key}`)} target="_blank" rel="noreferrer">
          {t.openProjector}
        </a>
      )}
    </p>
  )
}
