import { useState } from 'preact/hooks'
import type { Scenario } from '../../../shared/sim/model/scenario.ts'
import { LEVELS } from '../../../shared/sim/model/types.ts'
import type { Level } from '../../../shared/sim/model/types.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { Button, Segmented } from '../../components/controls.tsx'
import { choiceIn, freshSeed, isSeed, LENGTHS } from '../../solo/choice-address.ts'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { texts as common } from '../../texts/common.ts'
import { texts } from '../../texts/solo.ts'
import { texts as playTexts } from '../../texts/play.ts'
import { pathTo } from '../../link/page/paths.ts'
import { RoleChoice, roleIn } from './role-choice.tsx'

/** What is played, at which level, and what is hidden in it. */
export function Choose({
  missions,
  before,
  onStart,
  onPractice,
}: {
  missions: { readonly [id: string]: Scenario }
  before: SoloChoice | null
  onStart: (choice: SoloChoice) => void
  onPractice: () => void
}) {
  const first = Object.values(missions)[0] as Scenario,
    asked = choiceIn(location.search, missions)
  const [choice, setChoice] = useState<SoloChoice>(
    () =>
      before ?? {
        mission: first,
        level: (asked.mission ?? first).usualLevel ?? 'L2',
        nodes: first.nodes.usual,
        minutes: 3,
        seed: freshSeed(),
        chaos: true,
        hidden: false,
        ...asked,
      },
  )
  const [seedText, setSeedText] = useState(String(choice.seed)),
    seed = Number(seedText)
  const change = (next: Partial<SoloChoice>): void => setChoice({ ...choice, ...next })
  const { mission } = choice,
    sizes = Array.from({ length: mission.nodes.max - mission.nodes.min + 1 }, (_, at) => mission.nodes.min + at)
  const pick = (next: Scenario): void =>
    change({
      mission: next,
      level: next.usualLevel ?? choice.level,
      nodes: Math.max(next.nodes.min, Math.min(next.nodes.max, choice.nodes)),
    })
  return (
    <div class="solo">
      <header class="topbar">
        <a class="solo-home" href={pathTo('/')}>
          <Wordmark sizePx={28} />
        </a>
        <div class="topbar-left">
          <h1>{texts.title}</h1>
        </div>
        <div class="topbar-right">
          <a class="link" href={pathTo('/')}>
            {texts.toJoin}
          </a>
        </div>
      </header>
      <main>
        <p class="solo-lead">{texts.lead}</p>
        <form
          onSubmit={event => {
            event.preventDefault()
            if (isSeed(seed)) onStart({ ...choice, seed, role: roleIn(choice) })
          }}
        >
          <fieldset class="solo-missions">
            <legend>{texts.mission}</legend>
            {Object.values(missions).map(one => (
              <label key={one.id} class={one.id === mission.id ? 'is-chosen' : ''}>
                <input
                  type="radio"
                  name="mission"
                  value={one.id}
                  checked={one.id === mission.id}
                  onChange={() => pick(one)}
                />
                <b>{one.title}</b>
                <span>{one.lesson.brief}</span>
              </label>
            ))}
          </fieldset>
          <section class="solo-dials">
            <RoleChoice choice={choice} onChange={role => change({ role })} />
            <div>
              <span>{texts.level}</span>
              <Segmented
                label={texts.level}
                value={choice.level}
                onChange={(level: Level) => change({ level })}
                options={LEVELS.map(value => ({ value, label: common.levels[value] }))}
              />
              <small>{playTexts.levels[choice.level]}</small>
            </div>
            <div>
              <span>{texts.size}</span>
              <Segmented
                label={texts.size}
                value={choice.nodes}
                onChange={nodes => change({ nodes })}
                options={sizes.map(value => ({ value, label: String(value) }))}
              />
            </div>
            <div>
              <span>{texts.minutes}</span>
              <Segmented
                label={texts.minutes}
                value={choice.minutes}
                onChange={minutes => change({ minutes })}
                options={LENGTHS.map(value => ({ value, label: texts.minutesOf(value) }))}
              />
            </div>
            <label class="solo-tick">
              <input
                type="checkbox"
                checked={choice.hidden}
                onChange={event => change({ hidden: event.currentTarget.checked })}
              />
              <b>{texts.hidden}</b>
              <small>{texts.hiddenNote}</small>
            </label>
            <label class="solo-tick">
              <input
                type="checkbox"
                checked={choice.chaos}
                onChange={event => change({ chaos: event.currentTarget.checked })}
              />
              <b>{texts.chaos}</b>
              <small>{texts.chaosNote}</small>
            </label>
            <label class="solo-seed">
              <span>{texts.seed}</span>
              <input
                class="field mono"
                inputMode="numeric"
                value={seedText}
                aria-invalid={!isSeed(seed)}
                onInput={event => setSeedText(event.currentTarget.value.replaceAll(/\D/g, '').slice(0, 6))}
              />
              <small role={isSeed(seed) ? undefined : 'alert'}>{isSeed(seed) ? texts.seedNote : texts.seedWrong}</small>
            </label>
            <div class="solo-go">
              <Button kind="primary" type="submit" icon="play">
                {texts.start}
              </Button>
              <Button onClick={onPractice}>{texts.tryFirst}</Button>
            </div>
          </section>
        </form>
      </main>
    </div>
  )
}
