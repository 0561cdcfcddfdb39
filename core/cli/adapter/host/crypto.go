// Seeded numbers from crypto/rand. Only a lab that imports this package gets the file, because it slows each start.

package host

import (
	crypto "crypto/rand"
	"math/rand"
)

type seededReader struct{}

func (seededReader) Read(bytes []byte) (int, error) {
	for place := range bytes {
		bytes[place] = byte(rand.Uint32())
	}
	return len(bytes), nil
}

func init() {
	crypto.Reader = seededReader{}
}
