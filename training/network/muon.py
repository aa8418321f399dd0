"""The Muon optimiser for the hidden matrices: momentum, with each update made nearly orthogonal.

`torch.optim.Muon` computes in bfloat16, which is many times slower on a CPU without instructions for it.
"""

import torch
from torch import Tensor

MOMENTUM = 0.9
WEIGHT_DECAY = 0.2
# The root mean square of an update, about that of AdamW.
UPDATE_SIZE = 0.2


def orthogonalised(matrix: Tensor) -> Tensor:
    """Five Newton-Schulz steps bring all singular values near 1."""
    if matrix.shape[0] > matrix.shape[1]:
        return orthogonalised(matrix.T).T
    x: Tensor = matrix / (matrix.square().sum().sqrt() + 1e-7)
    for _ in range(5):
        gram = x @ x.T
        x = torch.addmm(x, torch.addmm(gram, gram, gram, beta=-4.775, alpha=2.0315), x, beta=3.4445)
    return x


@torch.no_grad()
def muon_step(matrices: list[Tensor], momenta: list[Tensor], rate: float) -> None:
    for matrix, momentum in zip(matrices, momenta, strict=True):
        assert matrix.grad is not None
        momentum.lerp_(matrix.grad, 1 - MOMENTUM)
        update = orthogonalised(matrix.grad.lerp(momentum, MOMENTUM))
        matrix.mul_(1 - rate * WEIGHT_DECAY).add_(update, alpha=-rate * UPDATE_SIZE * max(matrix.shape) ** 0.5)
