// The two sides of the dock: what else awaits the student, and what has become of their clients.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { ClientTally } from '#shared/seat/client-tally.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MissionPlay, Situation } from '#shared/sim/model/view/play.ts'
import { Icon } from '../../components/icon.tsx'
import { ClientGlyph } from '../../components/stage/glyphs.tsx'
import { SKIP_KEY } from '../../model/student/option-keys.ts'
import { texts } from '#text/play'
import { EventGlyph } from './decision-card.tsx'

const STACKED_CARDS_MAX = 3
const SERVED_GLYPHS_MAX = 10
const FLIGHT_MS = 420

interface SituationQueueProps {
  mission: Mission
  queue: readonly Situation[]
  onNext: () => void
  /** Set if the student is waiting in every situation, and can skip ahead. */
  onSkip: (() => void) | undefined
}

/** Shows the situations behind the card as a stack. Pressing it brings the next one to the card. */
export function SituationQueue({ mission, queue, onNext, onSkip }: SituationQueueProps) {
  return (
    <div class="situation-queue">
      <button type="button" class="queue-stack" disabled={queue.length === 0} title={texts.card.next} onClick={onNext}>
        <span class="queue-cards" aria-hidden="true">
          {queue
            .slice(0, STACKED_CARDS_MAX)
            .map(({ key, event }, depth) => (
              <i key={key} style={{ '--depth': depth }}>
                <EventGlyph mission={mission} event={event} />
              </i>
            ))
            .toReversed()}
        </span>
        <span>
          <b>{queue.length}</b> {texts.card.moreWaiting}
        </span>
      </button>
      {onSkip !== undefined && (
        <button type="button" class="button button-plain skip-ahead" aria-keyshortcuts={SKIP_KEY} onClick={onSkip}>
          <span class="decision-key" aria-hidden="true">
            {SKIP_KEY.toUpperCase()}
          </span>
          <span>{texts.card.skip}</span>
        </button>
      )}
    </div>
  )
}

interface TallyLineProps {
  name: 'served' | 'gaveUp' | 'declined' | 'redirected' | 'complained'
  count: number
  labels?: MissionPlay['tallyLabels']
  isAnimated: boolean
  /** Makes the line a button. */
  onPress?: (() => void) | undefined
  children?: ComponentChildren
}

/** Shows one count. When it grows, a client flies to it from the card. */
function TallyLine({ name, count, labels, isAnimated, onPress, children }: TallyLineProps) {
  const flyer = useRef<HTMLSpanElement>(null)
  const lastCount = useRef(count)
  useLayoutEffect(() => {
    const hasGrown = count > lastCount.current
    lastCount.current = count
    const element = flyer.current
    const origin = element?.closest('.play-dock')?.querySelector('.decision-head')
    if (!hasGrown || !isAnimated || !element || !origin || matchMedia('(prefers-reduced-motion: reduce)').matches)
      return
    const from = origin.getBoundingClientRect()
    const to = element.getBoundingClientRect()
    const [x, y] = [from.left - to.left, from.top - to.top]
    element.animate(
      [
        { opacity: 1, transform: `translate(${x}px, ${y}px)` },
        { opacity: 1, transform: `translate(${x / 2}px, ${y / 2 - 48}px) scale(1.4)` },
        { opacity: 1, transform: 'scale(0.7)' },
      ],
      { duration: FLIGHT_MS, easing: 'ease-in-out' },
    )
  }, [count])
  const content = (
    <>
      <b>{count}</b> {{ ...texts.tally, ...labels }[name]({ count })}
    </>
  )
  return (
    <p class={`tally-line is-${name}`} data-count={count}>
      <span class="tally-flyer" ref={flyer}>
        <ClientGlyph hasGivenUp={name === 'gaveUp'} />
      </span>
      {onPress === undefined ? (
        content
      ) : (
        <button type="button" onClick={onPress}>
          {content}
        </button>
      )}
      {children}
    </p>
  )
}

interface ClientTallyProps extends Pick<TallyLineProps, 'labels' | 'isAnimated'> {
  tally: ClientTally
  onShowComplaints: TallyLineProps['onPress']
}

/** Counts the node's clients. The node cannot know that an answer was wrong, unless the client complains. */
export function ClientTallyView({ tally, labels, isAnimated, onShowComplaints }: ClientTallyProps) {
  return (
    <section class="client-tally" aria-label={texts.tally.title}>
      <TallyLine name="served" count={tally.served} labels={labels} isAnimated={isAnimated} />
      <div class="tally-clients">
        {Array.from({ length: Math.min(SERVED_GLYPHS_MAX, tally.served) }, () => (
          <ClientGlyph />
        ))}
      </div>
      {tally.complaints && (
        <TallyLine name="complained" count={tally.complaints.count} isAnimated={false} onPress={onShowComplaints} />
      )}
      <TallyLine name="gaveUp" count={tally.gaveUp} labels={labels} isAnimated={isAnimated}>
        {tally.gaveUp > 0 && <ClientGlyph hasGivenUp />}
      </TallyLine>
      <TallyLine name="declined" count={tally.declined} isAnimated={isAnimated} />
      <TallyLine name="redirected" count={tally.redirected} isAnimated={isAnimated}>
        <Icon name="right" />
      </TallyLine>
    </section>
  )
}
