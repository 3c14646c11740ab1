import { useEffect, useState } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { Button } from '../../components/controls.tsx'
import { freshSeed, searchOf } from '../../solo/choice-address.ts'
import { dealt, startSolo } from '../../solo/solo-game.ts'
import type { Solo, SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '../../texts/solo.ts'
import { Tutorial } from '../play/tutorial.tsx'
import { Choose } from './choose.tsx'
import { rounds } from './opening.ts'
import { Notice } from '../../components/slips.tsx'
import { addPractisedMission } from '../../link/storage/course.ts'
import { showAddress } from '../../link/page/history-entry.ts'

/** `pendingChoice` is a round that was started before the round module had loaded. */
type Shown =
  | { what: 'choose'; isUndealt?: true; pendingChoice?: SoloChoice }
  | { what: 'practice' }
  | { what: 'solo'; solo: Solo }

function firstShown(): Shown {
  if (location.hash === '#tutorial') return { what: 'practice' }
  const solo = rounds.value?.resumeRound(location.search, rounds.value.allMissions) ?? null
  return solo === null ? { what: 'choose' } : { what: 'solo', solo }
}

/** `/solo`: setup, round and debrief, all in one page. */
export function SoloPage({ offered }: { offered: Mission }) {
  const parts = rounds.value
  const [shown, setShown] = useState(firstShown)
  const [choice, setChoice] = useState<SoloChoice | null>(null)
  const ended = shown.what === 'solo' && shown.solo.over.value ? shown.solo.choice.mission.id : null
  useEffect(() => {
    if (ended !== null) addPractisedMission(ended)
  }, [ended])
  const play = (requested: SoloChoice): void => {
    if (parts === null) return setShown({ what: 'choose', pendingChoice: requested })
    const next = dealt(requested)
    setChoice(next ?? requested)
    if (next === null) return setShown({ what: 'choose', isUndealt: true })
    showAddress(location.pathname + searchOf(next))
    setShown({ what: 'solo', solo: startSolo(next) })
  }
  useEffect(() => {
    if (parts !== null && shown.what === 'choose' && shown.pendingChoice !== undefined) play(shown.pendingChoice)
  }, [parts, shown])
  const playAnother = (same: SoloChoice): void => play({ ...same, before: undefined, seed: freshSeed() })
  const choose = (): void => {
    if (location.hash !== '') showAddress(location.pathname + location.search)
    parts?.forgetRound()
    setShown({ what: 'choose' })
  }
  switch (shown.what) {
    case 'choose':
      return (
        <>
          <Choose
            offered={offered}
            before={choice}
            onStart={requested => play({ ...requested, before: undefined })}
            onPractice={() => setShown({ what: 'practice' })}
          />
          {shown.isUndealt === true && (
            <div class="play-banner">
              <Notice kind="error">{texts.botLogs.undealt}</Notice>
            </div>
          )}
        </>
      )
    case 'practice':
      return <Tutorial name={texts.you} onClose={choose} />
    case 'solo':
      return parts === null ? null : (
        <parts.Playing
          solo={shown.solo}
          onAgain={play}
          ways={
            <>
              <Button onClick={() => playAnother(shown.solo.choice)}>{texts.other}</Button>
              <Button onClick={choose}>{texts.choices}</Button>
            </>
          }
        />
      )
  }
}
