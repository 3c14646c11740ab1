import { useState } from 'preact/hooks'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { texts as joinTexts } from '../../texts/join.ts'
import { texts } from '../../texts/play.ts'
import type { Game } from '../../model/student/game.ts'
import { Practise, notePractised, usePictureEarly } from './lobby.tsx'
import type { TutorialPart } from './lobby.tsx'
import { LostBanner, Top } from './round/top.tsx'
import { pathTo } from '../../link/page/paths.ts'

const noClearings = [] as const

/** Opens solo practice in a new tab, so that this tab stays in the class. */
export function Alone() {
  return (
    <p>
      <a class="link" href={pathTo('/solo')} target="_blank" rel="noopener">
        {joinTexts.solo}
      </a>{' '}
      <span class="quiet">{texts.soloNote}</span>
    </p>
  )
}

/** The screen for a student when all seats of the round are taken. Offers practice until the next round. */
export function Seatless({ game }: { game: Game }) {
  usePictureEarly()
  const [practice, setPractice] = useState<{ Part: TutorialPart } | null>(null)
  if (practice !== null)
    return (
      <practice.Part
        name={game.name.value}
        onClose={done => {
          if (done) notePractised()
          setPractice(null)
        }}
      />
    )
  return (
    <div class="play">
      <Top game={game} />
      <FogPanel key={game.theme.value} clearings={noClearings}>
        <main class="play-refused">
          <h1>{texts.noSeatNow}</h1>
          <p>{texts.meanwhile}</p>
          <Practise onPart={Part => setPractice({ Part })} />
          <Alone />
        </main>
      </FogPanel>
      <LostBanner game={game} />
    </div>
  )
}
