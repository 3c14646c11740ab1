import type { english } from './en.ts'

export const spanish: typeof english = {
  'replication-sharding': {
    idea: ['La replicación copia las mismas claves.', 'La fragmentación las reparte.'],
    speakerNotes: 'Replica porque los nodos fallan. Fragmenta porque los datos crecen.',
    question: 'B se cae. ¿Qué claves no puede leer nadie?',
    answer: 'Izquierda: ninguna, porque A y C también tienen todas. Derecha: 3 y 4, porque solo las tenía B.',
    vote: {
      options: [
        'Ninguna, en los dos lados',
        'Izquierda: ninguna. Derecha: 3 y 4',
        '3 y 4, en los dos lados',
        'Izquierda: todas. Derecha: 3 y 4',
      ],
      correctOption: 1,
    },
    commonResponses: [
      {
        response: 'Entonces replicar es mejor.',
        reply: 'Mira los huecos. ¿Dónde iría la clave 7 a la izquierda, si todos los nodos están llenos?',
      },
      {
        response: 'Una réplica es una copia de seguridad.',
        reply: 'No, una réplica repite al instante un borrado por error.',
      },
    ],
    sources: { 'kleppmann-2017': 'capítulos 5 y 6' },
    summary:
      'Izquierda, replicación: A, B y C tienen cada uno las claves 1 a 6. Derecha, fragmentación: A tiene 1 y 2, B tiene 3 y 4, C tiene 5 y 6, y sus demás sitios están vacíos.',
    labels: { replication: 'Replicación', sharding: 'Fragmentación' },
  },
  'copy-or-split': {
    idea: ['Replica primero, porque los nodos fallan.', 'Fragmenta cuando una máquina no baste.'],
    speakerNotes:
      'Fragmentar cuesta desde el principio: las peticiones deben hallar su fragmento, los datos deben moverse, y una clave caliente aún puede saturar una máquina. Casi todos los sistemas grandes fragmentan, y replican cada fragmento.',
    question: 'Una tienda: 10 GB, muchos leen, pocos escriben. ¿Replicar o fragmentar?',
    answer:
      'Replicar. Los datos caben en una máquina, y las réplicas se reparten las lecturas. Fragmenta cuando los datos o las escrituras sean demasiado para una máquina.',
    vote: { options: ['Solo replicar', 'Solo fragmentar', 'Las dos cosas'], correctOption: 0 },
    commonResponses: [
      { response: 'Con más réplicas se escribe más rápido.', reply: 'No, cada réplica debe hacer cada escritura.' },
      {
        response: 'Cada réplica muestra el valor más nuevo.',
        reply: 'No si se actualiza de forma asíncrona. Entonces una lectura puede ser obsoleta.',
      },
    ],
    sources: { 'kleppmann-2017': 'capítulos 5 y 6' },
    summary:
      'Izquierda: A, B y C están llenos con las claves 1 a 3, y la clave 4 no cabe en ninguno. Derecha: A, B y C tienen 1 y 2; D, E y F tienen 3 y 4; a cada uno le queda un sitio.',
    labels: { copies: 'Réplicas', both: 'Dos fragmentos, ambos replicados', full: 'no cabe' },
  },
}
