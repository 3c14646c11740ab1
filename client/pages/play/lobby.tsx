import { useEffect, useState } from 'preact/hooks'
import { missionNow } from '../../localized/missions.ts'
import type { LobbyView } from '../../link/room/connection.ts'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { spaced } from '../../components/class/code-boxes.tsx'
import { Button } from '../../components/controls.tsx'
import { NodeGlyph, PacketGlyph } from '../../components/stage/glyphs.tsx'
import { Icon } from '../../components/icon.tsx'
import { Rift } from '../../components/stage/rift.tsx'
import type { IconName } from '../../components/icon.tsx'
import { texts as joinTexts } from '../../texts/join.ts'
import { texts } from '../../texts/play.ts'
import type { Game } from '../../model/student/game.ts'
import { Mates } from './mates.tsx'
import { ToSheets } from '../../components/sheets/to-sheets.tsx'
import { OwnHomework, OwnRounds, useOwnWork } from './own-rounds.tsx'
import { LostBanner, Top } from './round/top.tsx'
import type { Tutorial } from './tutorial.tsx'

const pictureDelayMs = 1_500

/** Preloads the large stage bundle while the student reads. */
export function usePictureEarly(): void {
  useEffect(() => {
    // Ignore a failure: the stage retries when it is needed and reports its own errors.
    const timer = setTimeout(() => {
      import('../../stage/mount.ts').catch(() => undefined)
    }, pictureDelayMs)
    return () => clearTimeout(timer)
  }, [])
}

function Part({ name, icon, at }: { name: keyof typeof texts.parts; icon: IconName; at: string }) {
  const [title = '', note = ''] = texts.parts[name]
  return (
    <div class={`meet-part meet-${at}`}>
      <b>
        <Icon name={icon} /> {title}
      </b>
      <span>{note}</span>
    </div>
  )
}

const lostWay = [{ x: 0.2, y: 0.5, radius: 1.1 }]
const closeBy = [{ x: 0.5, y: 0.45, radius: 0.75 }]
const open = [{ x: 0.5, y: 0.5, radius: 2.4 }]
const wide = [{ x: 0.5, y: 0.54, radius: 0.98 }]

const pictures = [
  () => (
    <FogPanel clearings={lostWay}>
      <div class="three-row">
        <NodeGlyph letter="C" own sizePx={76} />
        <PacketGlyph family="ask" letter="R" sizePx={24} />
      </div>
    </FogPanel>
  ),
  () => (
    <FogPanel clearings={closeBy}>
      <div class="three-row">
        <NodeGlyph letter="A" ring={{ fraction: 0.3 }} sizePx={92} />
      </div>
    </FogPanel>
  ),
  () => (
    <FogPanel clearings={open}>
      <div class="three-row">
        <NodeGlyph letter="A" fill="full" pennant sizePx={76} />
        <Rift heightPx={110} />
        <NodeGlyph letter="D" fill="full" pennant sizePx={76} />
      </div>
    </FogPanel>
  ),
]

export type TutorialPart = typeof Tutorial

const playedKey = 'netsplit-practised'
function hasPractised(): boolean {
  try {
    return localStorage.getItem(playedKey) !== null
  } catch {
    return false
  }
}
export function notePractised(): void {
  try {
    localStorage.setItem(playedKey, '1')
  } catch {
    /* Without storage, the tutorial is simply offered again. */
  }
}

/** Button that lazily loads the tutorial. */
export function Practise({ onPart }: { onPart: (part: TutorialPart) => void }) {
  const [failed, setFailed] = useState(false)
  const again = hasPractised()
  const load = (): void => {
    // Do not chain `then` directly: Vite would move it inside its preload wrapper, whose rejection would be unhandled.
    const loading = import('./tutorial.tsx')
    loading.then(
      part => onPart(part.Tutorial),
      () => setFailed(true),
    )
  }
  return (
    <div class="practise">
      <Button kind={again ? 'plain' : 'primary'} icon="play" onClick={load}>
        {again ? texts.practise.again : joinTexts.practise}
      </Button>
      <p role="status" class={failed ? undefined : 'practise-note'}>
        {failed ? texts.goneShort : texts.practise.note}
      </p>
    </div>
  )
}

function ThreeThings() {
  return (
    <>
      <h2>{texts.threeTitle}</h2>
      <p class="quiet">{texts.threeNote}</p>
      {texts.three.map(([title, note], index) => (
        <div class="three-frame">
          <div class="three-picture" aria-hidden="true">
            {pictures[index]?.()}
          </div>
          <div>
            <h3>{title}</h3>
            <p>{note}</p>
          </div>
        </div>
      ))}
    </>
  )
}

/**
 * The waiting screen: the tutorial, an introduction to the student's node, and three key ideas or the rounds played so
 * far.
 */
export function Lobby({ game, lobby }: { game: Game; lobby: LobbyView }) {
  usePictureEarly()
  const [practice, setPractice] = useState<{ Part: TutorialPart } | null>(null)
  const work = useOwnWork(game)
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
  const place = game.place.value
  const mission = missionNow(lobby.missionId)
  return (
    <div class="play">
      <Top game={game}>
        <span>
          {texts.classCode} <b class="mono">{spaced(lobby.code)}</b>
        </span>
        <span class="class-title">{lobby.title}</span>
        <b>{texts.here(lobby.here)}</b>
      </Top>
      <main class="lobby">
        <section class="meet">
          <FogPanel clearings={wide}>
            <h1>
              <span>{texts.meet(game.name.value)}</span>
              {place === null ? texts.noSeat : texts.youAre(place.node)}
            </h1>
            <div class="meet-node">
              <NodeGlyph
                letter={place?.node ?? '?'}
                own
                ring={{ fraction: 0.75 }}
                sizePx={300}
                label={place === null ? texts.noSeat : texts.youAre(place.node)}
              />
            </div>
            <Part name="memory" icon="memory" at="nw" />
            <Part name="clock" icon="clock" at="ne" />
            <Part name="disk" icon="disk" at="sw" />
            <Part name="inbox" icon="eye" at="se" />
          </FogPanel>
        </section>
        <section class="three">
          <OwnHomework work={work} />
          <Practise onPart={Part => setPractice({ Part })} />
          {lobby.round === 0 ? (
            <ThreeThings />
          ) : (
            <OwnRounds game={game}>
              <ThreeThings />
            </OwnRounds>
          )}
          {lobby.round > 0 && <ToSheets code={game.code} />}
          {mission && (
            <p class="three-mission">
              {texts.nextMission}: <b>{mission.title}</b>
            </p>
          )}
        </section>
      </main>
      <Mates game={game} note={place === null ? texts.formsClusters : texts.instructorStarts} />
      <LostBanner game={game} />
    </div>
  )
}
