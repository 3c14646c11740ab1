import { useEffect, useState } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/mission.ts'
import { Button } from '../../components/controls.tsx'
import { formatSoloChoice, nextSeed } from '../../solo/choice-url.ts'
import { countsForStage, starsOfWholeRound, startSolo } from '../../solo/solo-game.ts'
import type { SoloGame, SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '#text/solo'
import { NextSteps } from './next-steps.tsx'
import { SoloSetup } from './setup.tsx'
import { roundModule } from './load.ts'
import { addPractisedMission } from '../../link/storage/course.ts'
import { replaceUrl } from '../../link/page/history-entry.ts'

/** `pendingChoice` is a round that was started before the round module had loaded. */
type Screen =
  | { kind: 'choose'; pendingChoice?: SoloChoice; selectsNext?: true }
  | { kind: 'briefing'; choice: SoloChoice }
  | { kind: 'solo'; solo: SoloGame }

/** `mission` is the one that the URL names, if it names any. */
function initialScreen(mission: Mission): Screen {
  const solo = roundModule.value?.resumeRound(location.search, mission) ?? null
  return solo === null ? { kind: 'choose' } : { kind: 'solo', solo }
}

/** `/solo`: setup, round and debrief, all in one page. */
export function SoloPage({ defaultMission }: { defaultMission: Mission }) {
  const module = roundModule.value
  const [screen, setScreen] = useState(() => initialScreen(defaultMission))
  const [choice, setChoice] = useState<SoloChoice | null>(null)
  const finished = screen.kind === 'solo' && screen.solo.isOver.value ? screen.solo : null
  useEffect(() => {
    if (finished === null) return
    const { mission, stage = 'guided' } = finished.choice
    addPractisedMission(mission.id, stage, countsForStage(finished.choice) ? starsOfWholeRound(finished) : null)
  }, [finished])
  /** Opens the briefing, or starts the round at once if the player has just played the same stage and start. */
  const play = (next: SoloChoice): void => {
    if (module === null) return setScreen({ kind: 'choose', pendingChoice: next })
    setChoice(next)
    replaceUrl(location.pathname + formatSoloChoice(next))
    const isBriefed =
      finished !== null && finished.choice.stage === next.stage && finished.choice.position === next.position
    setScreen(isBriefed ? { kind: 'solo', solo: startSolo(next) } : { kind: 'briefing', choice: next })
  }
  useEffect(() => {
    if (module !== null && screen.kind === 'choose' && screen.pendingChoice !== undefined) play(screen.pendingChoice)
  }, [module, screen])
  const playAnother = (previous: SoloChoice): void =>
    play({ ...previous, previousStars: undefined, seed: nextSeed(previous.seed) })
  const playSame = (solo: SoloGame): void => play({ ...solo.choice, previousStars: solo.result().stars })
  const showSetup = (previous: SoloChoice): void => {
    setChoice({ ...previous, seed: nextSeed(previous.seed) })
    module?.deleteSavedRound()
    setScreen({ kind: 'choose', selectsNext: true })
  }
  switch (screen.kind) {
    case 'choose':
      return (
        <SoloSetup
          defaultMission={defaultMission}
          previousChoice={choice}
          selectsNext={screen.selectsNext === true}
          onStart={requested => play({ ...requested, previousStars: undefined })}
        />
      )
    case 'briefing':
      return module === null ? null : (
        <module.SoloBriefing
          choice={screen.choice}
          onGo={() => setScreen({ kind: 'solo', solo: startSolo(screen.choice) })}
          onBack={() => setScreen({ kind: 'choose' })}
        />
      )
    case 'solo':
      return module === null ? null : (
        <module.SoloRound
          solo={screen.solo}
          onTryAgain={() => playAnother(screen.solo.choice)}
          nextButton={<NextSteps solo={screen.solo} onPlay={playAnother} />}
          navButtons={
            <>
              <Button onClick={() => playSame(screen.solo)}>{texts.sameRound}</Button>
              <Button onClick={() => showSetup(screen.solo.choice)}>{texts.choices}</Button>
            </>
          }
        />
      )
  }
}
