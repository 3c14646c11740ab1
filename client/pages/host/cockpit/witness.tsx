import { useEffect, useRef, useState } from 'preact/hooks'
import { describeFact } from '../../../localized/fact-words.ts'
import { Button, Icon } from '../../../components/index.ts'
import type { FeedItem } from '../../../model/cluster/cockpit.ts'
import { placeOf } from '../../../model/replay/fact-place.ts'
import { texts as all } from '../../../texts/cockpit.ts'
import { aim } from '../faults/fault-commands.ts'
import type { Session } from '../state/session.ts'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.judge

/**
 * Steps through the facts that demonstrate a violation, highlighting each on the stage, and names the rule that would
 * have prevented it.
 */
export function Witness({ session, item, onClose }: { session: Session; item: FeedItem; onClose: () => void }) {
  const cluster = session.classView.value?.clusters.find(one => one.cluster === item.cluster)
  const mission = session.mission()
  const facts = witnessOf(session, item)
  const list = useRef<HTMLOListElement>(null)
  const violation = cluster?.fact(item.n)
  const [at, setAt] = useState(0)
  const shown = cluster?.fact(facts[at] ?? -1) ?? null
  useEffect(() => {
    aim.value = shown === null ? null : placeOf(shown)
    return () => {
      aim.value = null
    }
  }, [shown])
  useEffect(() => {
    list.current?.querySelector('button')?.focus()
  }, [])
  const go = (by: number): void => {
    const next = Math.max(0, Math.min(facts.length - 1, at + by))
    setAt(next)
    list.current?.querySelectorAll('button')[next]?.focus()
  }
  return (
    <section
      class="witness-panel"
      aria-label={texts.witnessTitle(item.invariant)}
      onKeyDown={event => {
        const by =
          event.key === 'ArrowDown' || event.key === 'ArrowRight'
            ? 1
            : event.key === 'ArrowUp' || event.key === 'ArrowLeft'
              ? -1
              : 0
        if (by !== 0) go(by)
        else if (event.key === 'Escape') onClose()
        else return
        event.preventDefault()
        event.stopPropagation()
      }}
    >
      <header>
        <h2>{texts.witnessTitle(item.invariant)}</h2>
        <button type="button" class="chip-stop" aria-label={all.close} onClick={onClose}>
          <Icon name="cross" sizePx={14} />
        </button>
      </header>
      <div class="witness-scroll">
        <p>{item.sentence}</p>
        <p class="quiet">
          {texts.walk} {texts.pausedHint}
        </p>
        <ol class="witness" ref={list}>
          {facts.map((n, index) => {
            const fact = cluster?.fact(n) ?? null
            return (
              <li key={n} aria-current={index === at ? 'step' : undefined}>
                <button type="button" tabIndex={index === at ? 0 : -1} onClick={() => setAt(index)}>
                  {fact === null || mission === null ? (
                    texts.letGo
                  ) : (
                    <>
                      <time class="mono">{formatClock(fact.atMs)}</time>
                      <span>{describeFact(fact, mission, violation?.kind === 'breached' ? violation : undefined)}</span>
                    </>
                  )}
                </button>
              </li>
            )
          })}
        </ol>
        <p class="witness-rule">
          <b>{texts.prevention}</b> <span>{item.prevention}</span>
        </p>
      </div>
      <footer>
        <Button
          label={texts.previous}
          icon="left"
          refusal={at === 0 ? texts.step(1, facts.length) : null}
          onClick={() => go(-1)}
        >
          {''}
        </Button>
        <span role="status">{texts.step(at + 1, facts.length)}</span>
        <Button
          label={texts.next}
          icon="right"
          refusal={at === facts.length - 1 ? texts.step(facts.length, facts.length) : null}
          onClick={() => go(1)}
        >
          {''}
        </Button>
      </footer>
    </section>
  )
}

/** Returns the numbers of the facts that a violation cites, in ascending order. */
export function witnessOf(session: Session, item: FeedItem): number[] {
  const violation = session.classView.value?.clusters.find(one => one.cluster === item.cluster)?.fact(item.n) ?? null
  return violation === null ? [] : [...new Set([...violation.because, ...violation.before])].toSorted((a, b) => a - b)
}
