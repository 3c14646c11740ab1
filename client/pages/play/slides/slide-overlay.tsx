import { useEffect, useRef, useState } from 'preact/hooks'
import type { ActiveSlide, Slide } from '#shared/classroom/lesson/slides.ts'
import { Button } from '../../../components/controls.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { texts } from '#text/slides'
import type { SeatWork } from '../own-rounds.tsx'
import type { SlideContentProps } from './slide-content.tsx'
import './slide-overlay.css'
import { createClassPublisher } from '../../../navigation/class-tab.ts'
import type { ClassStatus } from '../../../navigation/class-tab.ts'
import { guardedEffect } from '../../../boot/report-errors.ts'
import { StepReader } from '../../../components/reader.tsx'

interface SlideOverlayProps {
  game: StudentSession
  activeSlide: ActiveSlide
  work: SeatWork | null
}

/** Shows the instructor's current slide over the student's page between rounds. A question takes precedence. */
export function SlideOverlay(props: SlideOverlayProps) {
  const { game, activeSlide } = props
  const { sinceMs } = activeSlide
  const [dismissedSlideMs, setDismissedSlideMs] = useState<number | null>(null)
  const content = renderSlide(props)
  const hasQuestion = game.student.question.value !== null
  if (content === null || hasQuestion) return null
  return dismissedSlideMs === sinceMs ? (
    <aside class="shown-again" aria-label={texts.student.label}>
      <Button kind="primary" icon="book" onClick={() => setDismissedSlideMs(null)}>
        {texts.student.show}
      </Button>
    </aside>
  ) : (
    <FullScreenDialog onClose={() => setDismissedSlideMs(sinceMs)}>
      {content}
      <StepReader step={`${sinceMs} ${JSON.stringify(activeSlide.slide)}`} />
    </FullScreenDialog>
  )
}

/** A modal dialog. The page below keeps its state but gets no keyboard input. */
function FullScreenDialog({ onClose, children }: { onClose(): void; children: preact.ComponentChildren }) {
  const dialog = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    dialog.current?.showModal()
    // Focus the dialog rather than its first button, which a key meant for the round would otherwise press.
    dialog.current?.focus()
  }, [])
  return (
    <dialog
      data-dialog="slide"
      class="shown"
      ref={dialog}
      tabIndex={-1}
      aria-label={texts.student.label}
      onClose={onClose}
    >
      {children}
      <Button kind="quiet" icon="left" onClick={onClose}>
        {texts.student.hide}
      </Button>
    </dialog>
  )
}

/** Returns null for slides that appear only in the projector view, and for Compare screens, which the debrief shows. */
function renderSlide({ game, activeSlide: { slide, sinceMs }, work }: SlideOverlayProps) {
  switch (slide.kind) {
    case 'puzzle':
      return <LazyPuzzle key={slide.puzzle} game={game} {...slide} />
    case 'challenge':
      return <LazyChallenge game={game} missionId={slide.missionId} />
    case 'code':
    case 'blank':
    case 'demo':
    case 'screens':
    case 'result':
      return null
    default:
      return <LazySlideContent game={game} slide={slide} sinceMs={sinceMs} work={work} />
  }
}

function LazySlideContent(props: SlideContentProps) {
  const module = useLoaded(() => import('./slide-content.tsx'), [])
  return module === null ? <div /> : <module.SlideContent {...props} />
}

function LazyPuzzle({ game, puzzle, attack }: { game: StudentSession } & Extract<Slide, { kind: 'puzzle' }>) {
  const module = useLoaded(() => import('./puzzle.tsx'), [])
  if (module === null) return <div />
  return attack ? (
    <module.ClassAttack puzzleId={puzzle} attack={attack} />
  ) : (
    <module.ClassPuzzle game={game} puzzleId={puzzle} />
  )
}

function LazyChallenge(props: { game: StudentSession; missionId: string }) {
  const module = useLoaded(() => import('./challenge.tsx'), [])
  return module === null ? <div /> : <module.ClassChallenge {...props} />
}

/** Returns null if this tab is no longer in a class. */
function computeClassStatus({ link, student }: StudentSession): ClassStatus | null {
  const lobby = link.lobby.value
  if (lobby === null || lobby.phase === 'closed' || link.state.value === 'refused') return null
  const { shown: activeSlide } = lobby
  const slide = activeSlide?.slide
  const hasQuestion = student.question.value?.open === true
  return {
    attention: hasQuestion ? 'question' : lobby.phase === 'round' ? 'round' : null,
    sheet: slide?.kind === 'sheet' ? slide.sheet : null,
    deadlineMs: activeSlide?.slide.kind === 'sheet' ? activeSlide.sinceMs + activeSlide.slide.minutes * 60_000 : null,
  }
}

/** Broadcasts the class's status to worksheet tabs, even while this tab is hidden. */
export function useSheetNotifier(game: StudentSession): void {
  useEffect(() => {
    const broadcaster = createClassPublisher(game.code)
    const dispose = guardedEffect(() => broadcaster.publish(computeClassStatus(game)))
    const leave = (): void => broadcaster.publish(null)
    addEventListener('pagehide', leave)
    return () => {
      removeEventListener('pagehide', leave)
      dispose()
      broadcaster.close()
    }
  }, [game])
}
