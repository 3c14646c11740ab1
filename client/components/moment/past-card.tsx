// A decision card after the round. It has the words that its student read, and its options can be marked.

import type { SecondTry } from '#shared/review/debrief/second-try.ts'
import type { MarkedOption } from '#shared/review/moments/marked-options.ts'
import type { NodeScreen } from '#shared/review/moments/moments.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { DecisionOption } from '#shared/sim/model/view/play.ts'
import { texts } from '#text/moment'
import { Emphasis } from '../emphasis.tsx'
import { Icon } from '../icon.tsx'
import './moment.css'

/** Returns the words of a running node's card, or of its status if no card was open. `note` may be empty. */
export function cardWordsOf({ play }: Mission, { self, situation, isUnguided }: NodeScreen) {
  if (situation === null) return play.idleStatus(self)
  return isUnguided
    ? { facts: situation.subject ?? situation.facts, note: '' }
    : { facts: situation.facts, note: situation.rule }
}

/** The words of a node's card, or of its status if no card was open. A node that was not running had neither. */
export function CardText({ mission, screen }: { mission: Mission; screen: NodeScreen }) {
  if (screen.state !== 'ok') return null
  const { facts, note } = cardWordsOf(mission, screen)
  return (
    <div class="moment-card" data-idle={screen.situation === null || undefined}>
      <p class="moment-card-facts">
        <Emphasis text={facts} />
      </p>
      {note !== '' && (
        <p class="moment-card-rule">
          <Emphasis text={note} />
        </p>
      )}
    </div>
  )
}

const withDetail = (mark: string, detail: string): string => (detail === '' ? mark : texts.withDetail({ mark, detail }))

type Press = NonNullable<MarkedOption['pressed']>

interface MarksProps {
  option: MarkedOption
  isOwn: boolean
  /** Set if a second try chose this option. */
  retried: Press | null
}

function Marks({ option: { pressed, right, isAllowed }, isOwn, retried }: MarksProps) {
  // A right press needs no second mark that says so.
  const showsRight = right !== null && pressed?.mistake !== null && retried?.mistake !== null
  const renderPress = ({ mistake, detail }: Press, format: typeof texts.pressed | typeof texts.secondTry) => (
    <small data-mark={mistake === null ? 'right' : 'wrong'}>
      <Icon name={mistake === null ? 'check' : 'cross'} sizePx={14} />{' '}
      {withDetail(format({ isOwn, verdict: mistake?.severity ?? (right === null ? 'allowed' : 'right') }), detail)}
    </small>
  )
  return (
    <>
      {pressed !== null && renderPress(pressed, texts.pressed)}
      {retried !== null && renderPress(retried, texts.secondTry)}
      {showsRight && (
        <small data-mark="right">
          <Icon name="check" sizePx={14} /> {withDetail(texts.right, right.detail)}
        </small>
      )}
      {pressed === null && retried === null && right === null && isAllowed && <small>{texts.allowed}</small>}
    </>
  )
}

function toneOf({ pressed, right }: MarkedOption): 'wrong' | 'right' | undefined {
  if (pressed?.mistake) return 'wrong'
  return pressed !== null || right !== null ? 'right' : undefined
}

interface PastOptionsProps {
  /** A card's own options are shown without marks. */
  options: readonly (DecisionOption | MarkedOption)[]
  /** Whether the reader is the student who answered. */
  isOwn?: boolean
  /** What that student chose in the debrief. */
  secondTry?: SecondTry | null
}

/** The options of a card, which can no longer be pressed. */
export function PastOptions({ options, isOwn = false, secondTry = null }: PastOptionsProps) {
  if (options.length === 0) return null
  return (
    <ul class="moment-options" aria-label={texts.options}>
      {options.map(option => (
        <li key={option.id} data-option={option.id} data-tone={'pressed' in option ? toneOf(option) : undefined}>
          <b>{option.label}</b> {option.note !== undefined && <span>{option.note} </span>}
          {'pressed' in option && (
            <Marks option={option} isOwn={isOwn} retried={secondTry?.optionId === option.id ? secondTry : null} />
          )}
        </li>
      ))}
    </ul>
  )
}
