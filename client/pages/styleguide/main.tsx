import '../../style/index.css'
import '../../style/styleguide.css'
import { signal } from '@preact/signals'
import { FogPanel, ConnectionBadge, Meter, StatePanel, Timeline, TopBar } from '../../components/index.ts'
import { mount } from '../../components/mount.ts'
import { CardSamples } from './cards.tsx'
import { ControlSamples } from './controls.tsx'
import { PanelSamples } from './panels.tsx'
import { StageSamples } from './stages.tsx'
import { SymbolSamples } from './symbols.tsx'

const cursorMs = signal(142_000)

/** Shows every component in every state, in one theme. */
function StyleGuide({ theme }: { theme: 'dark' | 'light' }) {
  return (
    <div class="guide" data-theme={theme}>
      <h2>{theme === 'dark' ? 'Dark' : 'Light'}</h2>
      <div data-part="bar">
        <TopBar
          left={
            <>
              <b>Election</b>
              <span class="quiet">round 2 of 3</span>
              <Meter label="Safety" value="100" />
              <Meter label="In time" value="91%" />
            </>
          }
          right={
            <>
              <ConnectionBadge state="fine" latencyMs={38} />
              <ConnectionBadge state="slow" latencyMs={640} />
              <ConnectionBadge state="gone" />
            </>
          }
        />
      </div>
      <div class="guide-columns">
        <SymbolSamples />
        <ControlSamples />
        <CardSamples />
        <PanelSamples />
      </div>
      <div data-part="plate">
        <StatePanel
          items={[
            { label: 'You are', value: 'C', note: 'Brisk Otter' },
            { label: 'Role', value: 'Follower' },
            { label: 'Term', value: 2, storedIn: 'disk' },
            { label: 'Timeout', value: '18 s', storedIn: 'memory' },
          ]}
        />
      </div>
      <div class="guide-band" data-part="timeline">
        <Timeline
          durationMs={300_000}
          cursorMs={cursorMs.value}
          onSeek={value => {
            cursorMs.value = value
          }}
          window={{ fromMs: 120_000, toMs: 165_000 }}
          violations={[{ key: 'one', atMs: 156_000, label: 'no-stale-serve broke at 02:36' }]}
          ticks={[
            { atMs: 60_000, label: '1:00' },
            { atMs: 180_000, label: '3:00' },
          ]}
          bands={[
            { key: 'a', label: 'loss 10%', fromMs: 40_000, toMs: 90_000, kind: 'ran' },
            { key: 'b', label: 'cut', fromMs: 134_000, toMs: 180_000, kind: 'ran' },
            { key: 'c', label: 'pause leader', fromMs: 200_000, toMs: 240_000, kind: 'planned' },
            { key: 'd', label: 'crash E', fromMs: 150_000, toMs: 170_000, kind: 'ran' },
          ]}
        />
      </div>
      <StageSamples theme={theme} />
      <div class="guide-fog" data-part="fog">
        <FogPanel>
          <h2>Dots are unknown.</h2>
        </FogPanel>
      </div>
    </div>
  )
}

mount(
  <main class="guide-page">
    <h1>Style guide</h1>
    {(['dark', 'light'] as const).map(theme => (
      <StyleGuide theme={theme} />
    ))}
  </main>,
)
