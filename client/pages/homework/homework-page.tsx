import { useEffect, useRef, useState } from 'preact/hooks'
import { gradedResultOf } from '#shared/lesson/homework/play.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import { homeworkRoundOf } from '#shared/lesson/homework/round.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { Button, LinkButton } from '../../components/controls.tsx'
import { formatLevel } from '../../components/homework/grade-text.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { startSolo } from '../../solo/solo-game.ts'
import type { SoloGame, SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '#text/homework'
import { SoloBriefing } from '../solo/solo-briefing.tsx'
import { SoloRound } from '../solo/solo-round.tsx'
import { HomeworkWorkspace } from './workspace.tsx'
import type { Homework } from './homework.ts'
import { SignOutButton } from '../../components/identity/sign-out.tsx'
import { texts as soloTexts } from '#text/solo'
import { deserializeRound, serializeRound } from '../../solo/saved-round.ts'

/** A running round is saved periodically, because no unload event fires when a laptop loses power. */
const AUTOSAVE_INTERVAL_MS = 5_000

/** `/homework`: switches between the workspace and the round that is started from it. */
export function HomeworkPage({ homework }: { homework: Homework }) {
  const { exercise, mission } = homework.task
  /** The round of a new attempt, whose seed has `SEED_BITS`. */
  const drawAttempt = (): SoloChoice => {
    const [seed = 0] = crypto.getRandomValues(new Uint32Array(1))
    return { ...homeworkRoundOf(mission, exercise, seed), mission }
  }
  const [solo, setSolo] = useState(() => deserializeRound(homework.stored.peek().round ?? '', drawAttempt()))
  /** The attempt whose briefing is open. */
  const [briefed, setBriefed] = useState<SoloChoice | null>(null)
  const [hasPlayed, setPlayed] = useState(false)
  const isOver = solo?.isOver.value === true
  const lastSaved = useRef(homework.stored.peek().round)
  const saveRound = (playing: SoloGame): void => {
    const round = serializeRound(playing)
    // A tab in which the round has not moved must not overwrite the progress of another.
    if (round !== lastSaved.current) homework.save({ round })
    lastSaved.current = round
  }
  useEffect(() => {
    if (solo === null) return
    if (isOver) {
      saveRound(solo)
      homework.saveAttempt(solo)
      return
    }
    const timer = setInterval(() => solo.link.lobby.peek().paused || saveRound(solo), AUTOSAVE_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [solo, isOver])

  const start = (choice: SoloChoice): void => {
    setBriefed(null)
    const started = startSolo(choice)
    // Saved at once, so that signing out warns of it.
    saveRound(started)
    setSolo(started)
  }
  if (briefed !== null)
    return (
      <SoloBriefing
        choice={briefed}
        onGo={() => start(briefed)}
        back={<LinkButton onClick={() => setBriefed(null)}>{soloTexts.briefing.back}</LinkButton>}
      />
    )
  if (solo === null)
    return <HomeworkWorkspace homework={homework} startsAtSheets={hasPlayed} onPlay={() => setBriefed(drawAttempt())} />
  const scoreOfRound = () => scoreOf(gradedResultOf(mission, solo.evaluation.results))
  const closeRound = (): void => {
    homework.save({ round: null })
    lastSaved.current = null
    setPlayed(isOver)
    setSolo(null)
  }
  const storeAttempt = (): void => homework.chooseIfBetter(homework.saveAttempt(solo), scoreOfRound())
  const leaveRound = (): void => {
    storeAttempt()
    closeRound()
  }
  const leaveLabel = exercise.sheets.length === 0 ? texts.goOn.handIn : texts.goOn.sheets
  return (
    <SoloRound
      solo={solo}
      onSave={saveRound}
      onGiveUp={closeRound}
      grade={isOver && formatLevel(scoreOfRound(), homework.scale, homework.piece(roundItemOf(exercise))?.mark)}
      offersSheets={false}
      onAgain={() => {
        storeAttempt()
        start(drawAttempt())
      }}
      nextButton={
        <Button kind="primary" iconAfter="right" onClick={leaveRound}>
          {leaveLabel}
        </Button>
      }
      navButtons={
        <Button iconAfter="right" onClick={leaveRound}>
          {leaveLabel}
        </Button>
      }
    />
  )
}

/** Replaces the page when the exercise cannot be loaded. */
export function ExerciseLoadError({ reason }: { reason: string }) {
  return (
    <FogPanel>
      <main class="play-refused">
        <Wordmark sizePx={40} />
        <h1>{texts.unopened.title}</h1>
        <p role="alert">{reason}</p>
        <Button kind="primary" onClick={() => location.reload()}>
          {texts.unopened.again}
        </Button>
        <SignOutButton />
      </main>
    </FogPanel>
  )
}
