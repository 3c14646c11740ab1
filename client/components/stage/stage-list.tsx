// The stage as a list, for screen readers and the keyboard. Its targets share one tab stop.

import { useRef, useState } from 'preact/hooks'
import { texts } from '#text/common'
import { texts as targetTexts } from '#text/stage-targets'
import { readKey } from '../../model/read-key.ts'
import type { GroupQuorum } from '../../phaser/partitions.ts'
import type { Point, StageNode, StageScene, StageTarget } from '../../phaser/scene.ts'
import { indexAfterKey, listTargets, targetId } from '../../phaser/targets.ts'

interface StageListProps {
  scene: StageScene
  label: string
  quorums: readonly GroupQuorum[]
  /** Whether the list replaces a picture that did not load. */
  isVisible: boolean
  pickable: readonly StageTarget['kind'][]
  locate: (target: StageTarget) => Point | null
  onPick: (target: StageTarget) => void
  /** Called with the target that has the visible keyboard focus, and with null when it loses it. */
  onFocus: (target: StageTarget | null) => void
}

/** Describes a node for screen readers: its id, state and labels. */
function describeNode(node: StageNode): string {
  const state = node.state === 'ok' ? null : texts.stage.states[node.state]
  return [
    node.id,
    node.shape === 'square' && !node.labelLines.includes(texts.stage.bot) ? texts.stage.bot : null,
    state,
    node.badge,
    node.isLeader ? texts.stage.leads : null,
    ...node.labelLines,
  ]
    .filter(part => part !== null && part !== '')
    .join(', ')
}

function describeTarget(target: StageTarget, { nodes, packets, faults, nowMs }: StageScene): string {
  if (target.kind === 'node')
    return nodes
      .filter(({ id }) => id === target.node)
      .map(describeNode)
      .join()
  if (target.kind === 'message') {
    const packet = packets.find(({ key, fate, arriveMs }) => key === target.key && fate !== 'lost' && nowMs < arriveMs)
    return packet ? targetTexts.message(packet) : targetTexts.gone
  }
  const [one, other] = target.nodes
  const acting = faults.filter(({ links }) => links.some(link => link.includes(one) && link.includes(other)))
  return [targetTexts.link({ one, other }), ...acting.map(({ label }) => label)].join(', ')
}

function dataAttributeOf(target: StageTarget) {
  if (target.kind === 'node') return { 'data-node': target.node }
  return target.kind === 'link' ? { 'data-link': target.nodes.join(' ') } : { 'data-message': target.key }
}

/** Keeps messages in a fixed order, because an element that moves in the list loses the focus. */
const bySendOrder = (a: StageTarget, b: StageTarget): number => sendNumber(a) - sendNumber(b)
const sendNumber = (target: StageTarget): number => (target.kind === 'message' ? Number.parseFloat(target.key) : -1)

/** Lists the stage's targets as buttons, followed by its partitions and quorums. */
export function StageList({ scene, label, quorums, isVisible, pickable, locate, onPick, onFocus }: StageListProps) {
  const list = useRef<HTMLUListElement>(null)
  const [current, setCurrent] = useState<StageTarget | null>(null)
  const [hasFocus, setHasFocus] = useState(false)
  const isCurrent = (target: StageTarget): boolean => current !== null && targetId(target) === targetId(current)
  const present = listTargets(scene, pickable)
  // A focused message stays in the list after it has arrived, or the focus would leave the stage.
  const targets = (hasFocus && current && !present.some(isCurrent) ? [...present, current] : present).toSorted(
    bySendOrder,
  )
  const tabStop = Math.max(0, targets.findIndex(isCurrent))
  const focusAt = (index: number): void => list.current?.querySelectorAll('button')[index]?.focus()
  const point = hasFocus && current && locate(current)

  const renderTarget = (target: StageTarget, index: number) => (
    <li key={targetId(target)}>
      <button
        type="button"
        {...dataAttributeOf(target)}
        tabIndex={index === tabStop ? 0 : -1}
        onClick={() => present.includes(target) && onPick(target)}
        onFocus={({ currentTarget }) => {
          setCurrent(target)
          setHasFocus(true)
          onFocus(currentTarget.matches(':focus-visible') ? target : null)
        }}
        onBlur={() => {
          setHasFocus(false)
          onFocus(null)
        }}
        onKeyDown={event => {
          const next = event.altKey || event.metaKey ? null : indexAfterKey(targets, index, readKey(event))
          if (next === null) return
          event.preventDefault()
          focusAt(next)
        }}
      >
        {describeTarget(target, scene)}
      </button>
    </li>
  )
  const statements = [
    ...(pickable.includes('node') ? [] : scene.nodes.map(describeNode)),
    ...scene.partitions.map(({ sides: [one, other], oneWay }) =>
      texts.stage.describePartition({ one: one.join(' '), oneWay, other: other.join(' ') }),
    ),
    ...quorums.map(
      ({ ids, hasQuorum }) =>
        `${ids.join(' ')}: ${texts.stage[hasQuorum ? 'quorum' : 'noQuorum']({ count: ids.length })}`,
    ),
  ]
  return (
    <div {...(targets.length > 0 && { role: 'toolbar', 'aria-label': targetTexts.keys })}>
      <ul ref={list} class={isVisible ? 'stage-twin' : 'stage-twin sr-only'} aria-label={texts.stage.asList({ label })}>
        {targets.map(renderTarget)}
        {statements.map(statement => (
          <li>{statement}</li>
        ))}
      </ul>
      {hasFocus && current && (
        <p class="stage-focus" aria-hidden="true" data-at={point ? `${point.x} ${point.y}` : undefined}>
          <b>{describeTarget(current, scene)}</b> {targetTexts.keys}
        </p>
      )}
    </div>
  )
}
