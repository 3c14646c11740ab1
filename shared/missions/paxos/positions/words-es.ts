import { gates } from '../words/gates-es.ts'
import type { PositionWords } from './words-en.ts'

export const spanish: PositionWords = {
  twoGates: {
    told: {
      title: 'Las promesas traen dos puertas',
      brief:
        'Otros ya intentaron elegir la puerta del vuelo 1. Nadie sabe hasta dónde llegaron. Ahora un cliente pregunta a A, que no alcanza a todos. Si eres A: reúne promesas de una mayoría, lee qué traen y propón una puerta. Los demás: prometed y aceptad según las reglas. Un vuelo nunca debe tener dos puertas.',
      runbook: [
        { atMs: 0, cue: 'A oye sur dos veces y oeste una. Su cliente quiere norte. No ayudes: cada opción enseña.' },
        { atMs: 45_000, cue: 'D y E han vuelto. Pregunta qué tenían en sus discos todo este tiempo.' },
      ],
    },
    closing: {
      legend: 'Los discos al empezar. 1: la promesa. 2: lo aceptado.',
      question: 'Dos promesas traen sur con el 12, y una trae oeste con el 15. ¿Qué puerta puede proponer A?',
      answer:
        'Solo oeste: cuenta el número más alto, no cuántos lo traen. C, D y E habían elegido oeste, y A solo oyó a C. Sur no estaba elegida: si no, el 15 también habría llevado sur.',
    },
  },
  lateMessage: {
    told: {
      title: 'Una caída entre dos rivales',
      brief:
        'D y E tienen cada uno un cliente del vuelo 1. No se oyen entre sí, y ambos necesitan a A para tener mayoría. Si eres A: responde a sus cartas según las reglas. Las cartas pueden tardar, y tú puedes caerte. Una caída vacía tu memoria, pero no tu disco. Un vuelo nunca debe tener dos puertas.',
      runbook: [
        { atMs: 0, cue: 'A promete el 14 a D, y luego el 15 a E. La propuesta de D queda retenida.' },
        { atMs: 20_000, cue: 'A se cae. Cuando vuelve, llega la propuesta vieja. Pregunta qué sabe todavía A.' },
      ],
    },
    closing: {
      legend: 'Los discos a los que lleva el plan. 1: la promesa. 2: lo aceptado.',
      question: 'A vuelve de una caída y no ha aceptado nada. ¿Puede aceptar norte con el 14?',
      answer:
        'No: su promesa del 15 está en su disco. E confió en ella y propuso oeste. Si A acepta, queda elegida norte. Pero oeste tiene el número más alto, así que un intento posterior puede elegir también oeste.',
    },
  },
  ending: {
    cell: accepted => (accepted === null ? '–' : `${gates[accepted.gate]}\u00a0${accepted.number}`),
    lost: 'Tachada: otra puerta ocupó su lugar.',
    key: (message, time) =>
      'gate' in message
        ? `A ${message.kind === 'accept' ? 'propuso' : 'aceptó'} ${gates[message.gate]} en ${time}.`
        : `A dijo no en ${time}.`,
    verdicts: {
      two: 'El vuelo 1 acabó con dos puertas.',
      lucky: 'Se rompió una regla. Por suerte el vuelo 1 no tuvo otra puerta.',
      kept: 'Todos cumplieron las reglas, y el vuelo 1 no tuvo otra puerta.',
      open: 'La ronda terminó antes de que A decidiera.',
    },
  },
}
