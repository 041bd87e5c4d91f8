-- The answer to "Is there a signed contract?". NULL until somebody answers, whatever was typed as the contract.
ALTER TABLE links ADD COLUMN has_contract INTEGER CHECK (has_contract IN (0, 1));
