import { useId, useLayoutEffect, useRef } from 'preact/hooks'
import type { Review } from '#shared/review/debrief/reviews.ts'
import { texts } from '#text/student-debrief'
import { Icon } from '../../components/icon.tsx'
import { ViolationGlyph } from '../../components/stage/glyphs.tsx'

/** A strip with more answers has smaller tiles. */
const LARGE_TILES_MAX = 32

const ICONS = { right: 'check', wrong: 'cross', delay: 'clock', assumption: 'flag' } as const

/** Returns the mark of a review's tile. Only a press can be right or wrong. */
export function markOf({ kind, source, isHarmful }: Review): keyof typeof ICONS | 'harmful' {
  if (source === null) return 'assumption'
  if (source.kind === 'late') return 'delay'
  return kind === 'sound' ? 'right' : isHarmful ? 'harmful' : 'wrong'
}

interface AnswerStripProps {
  reviews: readonly Review[]
  omittedAnswerCount: number
  selected: Review | null
  onSelect: (review: Review) => void
}

/** One tile for each review. A tile names its time and its verdict, but no option, which would spoil a second try. */
export function AnswerStrip({ reviews, omittedAnswerCount, selected, onSelect }: AnswerStripProps) {
  const name = useId()
  const list = useRef<HTMLDivElement>(null)
  // Only the list scrolls. `scrollIntoView` would also move the page.
  useLayoutEffect(() => {
    const tile = list.current?.querySelector(':checked')?.parentElement
    if (!list.current || !tile) return
    const { scrollLeft, scrollTop, clientWidth, clientHeight } = list.current
    const { offsetLeft: left, offsetTop: top, offsetWidth: width, offsetHeight: height } = tile
    if (left < scrollLeft || left + width > scrollLeft + clientWidth)
      list.current.scrollLeft = left - (clientWidth - width) / 2
    if (top < scrollTop || top + height > scrollTop + clientHeight)
      list.current.scrollTop = top - (clientHeight - height) / 2
  }, [selected])
  return (
    <div class="answer-strip" role="radiogroup" aria-labelledby={name} data-unspoken>
      <p>
        <span id={name}>{texts.strip.title}</span>{' '}
        {omittedAnswerCount > 0 && <>{texts.strip.omitted({ count: omittedAnswerCount })} </>}
        {reviews.some(review => markOf(review) === 'harmful') && (
          <span class="answer-legend">
            <ViolationGlyph /> {texts.strip.harmful}
          </span>
        )}
      </p>
      <div class="answer-tiles" ref={list} data-dense={reviews.length > LARGE_TILES_MAX || undefined}>
        {reviews.map(review => {
          const { id, atMs, source } = review
          const mark = markOf(review)
          const isScored = source?.isCounted === true
          const label = texts.strip.tile({ atMs, mark, isUnsafe: source?.mistake?.severity === 'unsafe' && isScored })
          const title = isScored ? label : texts.strip.unscored({ label })
          return (
            <label key={id} class="answer-tile" data-mark={mark} data-scored={isScored} title={title}>
              <input
                type="radio"
                name={name}
                value={id}
                aria-label={title}
                checked={review === selected}
                onChange={() => onSelect(review)}
              />
              {mark === 'harmful' ? <ViolationGlyph /> : <Icon name={ICONS[mark]} />}
            </label>
          )
        })}
      </div>
    </div>
  )
}
