// A decision card after the round. It has the words that its student read, and its options can be marked.

import type { MarkedOption } from '#shared/review/moments/marked-options.ts'
import type { NodeScreen } from '#shared/review/moments/moments.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { DecisionOption } from '#shared/sim/model/view/play.ts'
import { texts } from '#text/moment'
import { Emphasis } from '../emphasis.tsx'
import { Icon } from '../icon.tsx'
import './moment.css'

/** The words of a node's card, or of its status if no card was open. A node that was not running had neither. */
export function CardText({ mission, screen }: { mission: Mission; screen: NodeScreen }) {
  const { state, self, situation, isUnguided } = screen
  if (state !== 'ok') return null
  const idle = situation === null ? mission.play.idleStatus(self) : null
  const facts = idle?.facts ?? (isUnguided ? situation?.subject : undefined) ?? situation?.facts ?? ''
  const note = idle?.note ?? (isUnguided ? '' : (situation?.rule ?? ''))
  return (
    <div class="moment-card" data-idle={idle === null ? undefined : true}>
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

function Marks({ option: { pressed, right, isAllowed }, isOwn }: { option: MarkedOption; isOwn: boolean }) {
  // A right press needs no second mark that says so.
  const showsRight = right !== null && pressed?.mistake !== null
  const verdict = pressed?.mistake?.severity ?? (right === null ? 'allowed' : 'right')
  return (
    <>
      {pressed !== null && (
        <small data-mark={pressed.mistake === null ? 'right' : 'wrong'}>
          <Icon name={pressed.mistake === null ? 'check' : 'cross'} sizePx={14} />{' '}
          {withDetail(texts.pressed({ isOwn, verdict }), pressed.detail)}
        </small>
      )}
      {showsRight && (
        <small data-mark="right">
          <Icon name="check" sizePx={14} /> {withDetail(texts.right, right.detail)}
        </small>
      )}
      {pressed === null && right === null && isAllowed && <small>{texts.allowed}</small>}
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
}

/** The options of a card, which can no longer be pressed. */
export function PastOptions({ options, isOwn = false }: PastOptionsProps) {
  if (options.length === 0) return null
  return (
    <ul class="moment-options" aria-label={texts.options}>
      {options.map(option => (
        <li key={option.id} data-option={option.id} data-tone={'pressed' in option ? toneOf(option) : undefined}>
          <b>{option.label}</b> {option.note !== undefined && <span>{option.note} </span>}
          {'pressed' in option && <Marks option={option} isOwn={isOwn} />}
        </li>
      ))}
    </ul>
  )
}
