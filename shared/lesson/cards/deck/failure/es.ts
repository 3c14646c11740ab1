import type { english } from './en.ts'

export const spanish: typeof english = {
  silence: {
    idea: ['Un nodo callado está muerto, o va lento,', 'o sus mensajes no llegan.'],
    speakerNotes: 'Desde donde estás, los tres casos se ven igual.',
    question: 'Llamas a una amiga. No contesta. ¿Qué sabes con certeza?',
    answer:
      'Solo que hasta ahora no te ha llegado ninguna respuesta. Una llamada perdida, un amigo ocupado y una respuesta perdida se ven igual desde aquí.',
    vote: {
      options: [
        'El teléfono está apagado',
        'Mi amiga está ocupada o ha salido',
        'Aún no me ha llegado respuesta',
        'Mi llamada no llegó',
      ],
      correctOption: 2,
    },
    commonResponses: [
      { response: 'Vuelve a llamar.', reply: 'Bien, pero más silencio tiene las mismas tres causas.' },
      {
        response: 'Pide a otro que llame.',
        reply: 'Mejor. Si al otro le contesta, tu amiga vive. Si no, sigues sin saberlo.',
      },
    ],
    sources: { 'fischer-1985': '', 'chandra-1996': '', 'das-2002': 'sobre preguntar a otros' },
    summary:
      'Tres filas. En cada una, A espera ante la niebla. Tras ella B se ha caído, o está en pausa, o está entero tras un corte.',
    labels: { waits: 'A espera', behind: 'Tras la niebla', dead: 'muerto', slow: 'lento', cut: 'aislado' },
  },
  'slow-or-dead': {
    idea: ['Si esperas poco, sospechas de los vivos.', 'Si esperas mucho, confías en los muertos.'],
    speakerNotes: 'Ninguna espera evita los dos errores. Elige el que te cueste menos.',
    question: 'Hay un latido cada 6 s, y uno tardó 14 s. ¿Cuánto esperas?',
    answer: 'Más de 14 s, por ejemplo 18 s. Una falsa alarma cara pide más; un nodo muerto que sale caro pide menos.',
    vote: { options: ['7 s', '12 s', '18 s', '5 min'], correctOption: 2 },
    commonResponses: [
      { response: 'Pues busca el número correcto.', reply: 'Cambia con la red, así que mide los huecos y síguelos.' },
      { response: 'Sospechoso quiere decir muerto.', reply: 'Es una creencia, así que tu nodo debe poder retirarla.' },
    ],
    sources: { 'chen-2002': '' },
    summary:
      'Una línea de tiempo con cuatro latidos, separados por 6, 14 y 6 segundos. Luego niebla, y en ella dos marcas: una espera corta y una larga.',
    labels: { heard: 'Latidos de B', short: 'espera corta', long: 'espera larga', time: 'tiempo' },
  },
  failures: {
    idea: ['Nombra un fallo por lo que ven los demás:', 'silencio, huecos, retrasos o respuestas falsas.'],
    speakerNotes:
      'Los cuatro nombres son fallo por caída, por omisión, de tiempo y bizantino. El nombre no dice nada de la causa.',
    question: 'Un nodo se detiene 45 s y luego sigue. ¿Qué clase de fallo es?',
    answer:
      'De tiempo: sus respuestas llegan, pero tarde. Mientras dura la pausa, los demás no la distinguen de una caída.',
    vote: { options: ['Caída', 'Omisión', 'Tiempo', 'Bizantino'], correctOption: 2 },
    commonResponses: [
      {
        response: 'Bizantino quiere decir un ataque.',
        reply: 'También puede ser un chip de memoria roto o un error del programa.',
      },
      {
        response: 'Nuestros nodos nunca mienten.',
        reply:
          'Un mensaje dañado por el camino parece una mentira. Una suma de control los descubre casi todos, y entonces solo se pierden.',
      },
    ],
    sources: { 'cristian-1991': '', 'lamport-1982': '' },
    summary:
      'En cuatro filas A debe responder 7 cuatro veces antes de un plazo. Caída: dos respuestas, y ninguna más. Omisión: una se pierde. Tiempo: todas llegan tras el plazo. Bizantino: la última dice 7 a B y 9 a C.',
    labels: {
      crash: 'Caída',
      omission: 'Omisión',
      timing: 'Tiempo',
      byzantine: 'Bizantino',
      should: 'A debe decir 7, cuatro veces',
      deadline: 'plazo',
      toB: '7 a B',
      toC: '9 a C',
    },
  },
}
