import { useEffect, useMemo, useState } from 'preact/hooks'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { BoardContext } from '#shared/sim/model/view/play.ts'
import type { TracedRun } from '#shared/review/story/diagram.ts'
import { texts } from '#text/recap'
import { Button } from '../../components/controls.tsx'
import { useMediaQuery } from '../../components/hooks/use-media-query.ts'
import { useTimeSliced } from '../../components/hooks/use-time-sliced.ts'
import { Icon } from '../../components/icon.tsx'
import { Stage } from '../../components/stage/stage.tsx'
import { loadTheme } from '../../link/storage/seats.ts'
import { buildRecapInSteps } from '../../model/cluster/recap.ts'
import type { RecapClip } from '../../model/cluster/recap.ts'
import type { NodePosition } from '../../stage/scene.ts'
import './recap-player.css'

const ICONS = { fault: 'loss', move: 'chosen', leader: 'flag', harm: 'cross' } as const
/** A longer gap between two frames, as in a background tab, does not advance a clip. */
const FRAME_MS_MAX = 500
/** The distance of a mark from its node's centre, which leaves room for a leader's flag. */
const MARK_OFFSET_RADII = 1.7

export interface RecapProps {
  run: TracedRun
  debrief: Debrief
  names: BoardContext['names']
  onDone: () => void
}

/** Runs a clock for the duration of a clip, and then calls `onEnd`. */
function useClipClock(clip: RecapClip | undefined, onEnd: () => void): { readonly elapsedMs: number } {
  const clock = useMemo(() => ({ elapsedMs: 0 }), [clip])
  useEffect(() => {
    if (clip === undefined) return
    let previousMs: number | undefined
    let frame = requestAnimationFrame(function tick(nowMs) {
      clock.elapsedMs += Math.min(FRAME_MS_MAX, nowMs - (previousMs ?? nowMs))
      previousMs = nowMs
      if (clock.elapsedMs < clip.durationMs) frame = requestAnimationFrame(tick)
      else onEnd()
    })
    return () => cancelAnimationFrame(frame)
  }, [clip])
  return clock
}

const Caption = ({ clip }: { clip: RecapClip }) => (
  <>
    <time class="mono">{formatClock(clip.atMs, 'm:ss')}</time> {clip.caption}
  </>
)

const Mark = ({ clip, position: { x, y, r } }: { clip: RecapClip; position: NodePosition }) => (
  <div class="recap-mark" data-kind={clip.kind} style={{ '--x': `${x}px`, '--y': `${y - r * MARK_OFFSET_RADII}px` }}>
    <b>
      <Icon name={ICONS[clip.kind]} /> {clip.label}
    </b>
  </div>
)

/**
 * Plays a few moments of the round on the stage, each with a caption. With reduced motion they are stills, which the
 * student steps through. Until the stage has loaded, the earlier captions stand in its place.
 */
export function RecapPlayer({ run, debrief, names, onDone, hasStage }: RecapProps & { hasStage: boolean }) {
  const clips = useTimeSliced(() => buildRecapInSteps(run, debrief, names), [], { onFailed: onDone })
  const isStill = useMediaQuery('(prefers-reduced-motion: reduce)')
  const [index, setIndex] = useState(0)
  const clip = clips?.[index]
  const advance = (): void => (index + 1 === clips?.length ? onDone() : setIndex(index + 1))
  const clock = useClipClock(isStill ? undefined : clip, advance)
  useEffect(() => {
    if (clips?.length === 0) onDone()
  }, [clips])
  return (
    <section class="recap">
      <header>
        <h2>
          {texts.title} {clips && clip && <span>{texts.progress({ number: index + 1, count: clips.length })}</span>}
        </h2>
        <p class="recap-caption" role="status">
          {clip && <Caption clip={clip} />}
        </p>
        {isStill && clip && (
          <Button kind="primary" iconAfter="right" onClick={advance}>
            {texts.next}
          </Button>
        )}
      </header>
      {clip && hasStage ? (
        <Stage
          theme={loadTheme()}
          scene={() => (isStill ? clip.still : clip.sceneAfter(clock.elapsedMs))}
          renderAtNode={(id, position) => clip.nodes.includes(id) && <Mark key={id} clip={clip} position={position} />}
        />
      ) : (
        <div class="recap-earlier">
          {clips?.slice(0, index).map(earlier => (
            <p key={earlier.caption}>
              <Caption clip={earlier} />
            </p>
          ))}
        </div>
      )}
    </section>
  )
}
