import { useEffect, useState } from 'preact/hooks'
import { scenarios } from '../../localized/all-missions.ts'
import { Button } from '../../components/controls.tsx'
import { freshSeed, searchOf } from '../../solo/choice-address.ts'
import { startSolo } from '../../solo/solo-game.ts'
import type { Solo, SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '../../texts/solo.ts'
import { Round } from '../play/round/round.tsx'
import { Tutorial } from '../play/tutorial.tsx'
import { After } from './after.tsx'
import { Choose } from './choose.tsx'
import { forgetRound, keepRound, resumeRound } from '../../solo/kept-round.ts'

type Shown = { what: 'choose' } | { what: 'practice' } | { what: 'solo'; solo: Solo }

function firstShown(): Shown {
  if (location.hash === '#tutorial') return { what: 'practice' }
  const solo = resumeRound(location.search, scenarios)
  return solo === null ? { what: 'choose' } : { what: 'solo', solo }
}

/** `/solo`: choose, play, look back; all of it in this page. */
export function SoloPage() {
  const [shown, setShown] = useState(firstShown)
  const [choice, setChoice] = useState<SoloChoice | null>(null)
  const play = (next: SoloChoice): void => {
    setChoice(next)
    history.replaceState(null, '', location.pathname + searchOf(next))
    setShown({ what: 'solo', solo: startSolo(next) })
  }
  const choose = (): void => {
    if (location.hash !== '') history.replaceState(null, '', location.pathname + location.search)
    forgetRound()
    setShown({ what: 'choose' })
  }
  switch (shown.what) {
    case 'choose':
      return (
        <Choose missions={scenarios} before={choice} onStart={play} onPractice={() => setShown({ what: 'practice' })} />
      )
    case 'practice':
      return <Tutorial name={texts.you} onClose={choose} />
    case 'solo':
      return (
        <Playing
          solo={shown.solo}
          onAgain={fresh => play(fresh ? { ...shown.solo.choice, seed: freshSeed() } : shown.solo.choice)}
          onChoose={choose}
        />
      )
  }
}

/** The round itself, and what comes after. */
function Playing({ solo, onAgain, onChoose }: { solo: Solo; onAgain: (fresh: boolean) => void; onChoose: () => void }) {
  const { game, link } = solo,
    lobby = link.lobby.value,
    seat = game.student.seat.value
  useEffect(() => () => game.close(), [game])
  // Nobody plays in a tab that is not seen, and no bot takes over here. The browser may drop such a tab.
  useEffect(() => {
    const leave = (): void => {
      if (!link.lobby.peek().paused && !solo.over.peek()) link.pause(true)
      keepRound(solo)
    }
    const listening = new AbortController()
    document.addEventListener('visibilitychange', () => document.hidden && leave(), listening)
    addEventListener('pagehide', leave, listening)
    return () => listening.abort()
  }, [solo])
  if (solo.over.value) return <After solo={solo} onAgain={onAgain} onChoose={onChoose} />
  if (seat === null) return null
  return (
    <Round
      game={game}
      lobby={lobby}
      seat={seat}
      tools={
        <>
          <Button
            kind={lobby.paused ? 'light' : 'quiet'}
            icon={lobby.paused ? 'play' : 'pause'}
            onClick={() => link.pause(!lobby.paused)}
          >
            {lobby.paused ? texts.goOn : texts.pause}
          </Button>
          <Button kind="quiet" icon="cross" onClick={() => link.end()}>
            {solo.hidden === null ? texts.end : texts.knowIt}
          </Button>
          {lobby.paused && (
            <span class="stopped" role="status">
              {texts.stopped}
            </span>
          )}
        </>
      }
    />
  )
}
